package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.util.List;

/**
 * What booking wallet transactions, or cancelling a payment, would do to the balances. Amounts are in base units.
 * Immutable.
 *
 * @param transactions the wallet transactions that would be booked; empty for a cancellation
 * @param cancelledPayments the ids of the payments whose amounts would return to the balances
 * @param accounts every account that would be paid, debited or credited, in the order of their names
 * @param charges what named accounts would be charged for the addresses that were paid
 * @param showsOldCopy whether the booking would take this ledger for an old copy, and begin the deprecated restore procedure
 */
@Internal
public record BalancePreview(
        List<Hash256> transactions,
        List<Long> cancelledPayments,
        List<Change> accounts,
        List<Charge> charges,
        boolean showsOldCopy) {
    public BalancePreview {
        transactions = List.copyOf(transactions);
        cancelledPayments = List.copyOf(cancelledPayments);
        accounts = List.copyOf(accounts);
        charges = List.copyOf(charges);
    }

    public BalancePreview(
            List<Hash256> transactions, List<Long> cancelledPayments, List<Change> accounts, List<Charge> charges) {
        this(transactions, cancelledPayments, accounts, charges, false);
    }

    /**
     * The effect on one account.
     *
     * @param before its payable balance now
     * @param after its payable balance afterwards
     * @param received what the booked transactions sent to it; 0 for a named account, which is charged instead
     * @param excess what was paid for it beyond its balance. {@code pool:fee} bears that
     */
    public record Change(String account, long before, long after, long received, long excess) {}
}
