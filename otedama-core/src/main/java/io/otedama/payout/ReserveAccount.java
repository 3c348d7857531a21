package io.otedama.payout;

/** Access to the pool's reserve for schemes that pay from it. Valid only during the call that it is passed to. */
public interface ReserveAccount {
    /** Returns the immature plus the payable balance in base units. It is negative if the reserve is overdrawn. */
    long balance();

    /**
     * Moves an amount from the reserve to an account's payable balance. The amount is in base units and must be
     * positive.
     */
    void credit(int account, long amount);
}
