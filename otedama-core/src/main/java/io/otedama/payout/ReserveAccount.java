package io.otedama.payout;

/** Access to the pool's reserve for schemes that pay from it. Valid only during the call that it is passed to. */
public interface ReserveAccount {
    /**
     * Returns the immature plus the payable balance in base units. It is negative if the reserve is overdrawn. If some
     * accounts pay a lower fee than the pool's, a scheme that {@linkplain PayoutBook#bearsRisk() bears the risk} sees
     * only as much as it can credit to them.
     */
    long balance();

    /**
     * Moves an amount from the reserve to an account's payable balance. The amount is in base units and must be
     * positive. A scheme that bears the risk deducts the pool's fee from it, and the engine converts it for an account
     * with its own fee.
     */
    void credit(int account, long amount);
}
