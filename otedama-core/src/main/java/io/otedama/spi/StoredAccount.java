package io.otedama.spi;

/**
 * An account's balances in the query store, in base units.
 *
 * @param name an address or a customer's name for miners
 * @param miner false for the pool's own accounts, whose balances may be below zero
 * @param immature credits from immature blocks
 * @param payable the unpaid balance
 * @param paying amounts in unconfirmed payments
 * @param paid the total paid out or settled
 * @param transferred the total that a named account has moved to its payout addresses, whose accounts count it as paid
 * @param registered whether the name is a registered customer account, which is private
 */
public record StoredAccount(
        String name,
        boolean miner,
        long immature,
        long payable,
        long paying,
        long paid,
        long transferred,
        boolean registered) {
    /** Creates an account that is not a registered name. */
    public StoredAccount(String name, boolean miner, long immature, long payable, long paying, long paid) {
        this(name, miner, immature, payable, paying, paid, 0, false);
    }

    /** Returns the total that the account's owner was paid, directly or through payout addresses. */
    public long paidOut() {
        return Math.addExact(paid, transferred);
    }
}
