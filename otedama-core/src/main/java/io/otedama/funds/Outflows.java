package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CorrectionReferences;
import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.payment.repair.SendsNotInJournal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The wallet transactions that wait for the operator. Amounts are in base units. Immutable.
 *
 * @param unexplained the outflows that no booking explains, oldest first
 * @param isOverdue whether the operator has had the time to book one of them
 * @param suspectedPayment a transaction that is not classified, because it may be a payment that the journal lacks
 * @param account the pool's account from which the oldest outflow can be booked
 * @param bookable how much of that outflow the account can bear
 * @param reference the reference for that booking
 */
public record Outflows(
        List<OutsideSend> unexplained,
        boolean isOverdue,
        Optional<Hash256> suspectedPayment,
        String account,
        long bookable,
        String reference) {

    static Outflows of(Accounting accounting, long nowMillis, Optional<Hash256> suspectedPayment) {
        List<OutsideSend> open = accounting.outsideSends().unexplained();
        // A clock that was set back must not delay the report.
        boolean isOverdue = open.stream()
                .anyMatch(send -> Math.abs(nowMillis - send.seenMillis()) >= SendsNotInJournal.BOOKING_TIME.toMillis());
        long amount = open.isEmpty() ? 0 : open.get(0).unbooked();
        int account = IntStream.of(AccountTable.POOL, AccountTable.CHAIN, AccountTable.RESERVE)
                .filter(own -> Withdrawable.bookable(accounting, own) >= amount)
                .findFirst()
                .orElse(AccountTable.POOL);
        return new Outflows(
                open,
                isOverdue,
                suspectedPayment,
                account == AccountTable.CHAIN
                        ? AccountTable.SETTLED
                        : accounting.accounts().name(account),
                Math.min(amount, Withdrawable.bookable(accounting, account)),
                open.isEmpty() ? "" : nextReference(accounting, open.get(0)));
    }

    /** It changes only once its booking is matched, so a repeated command books nothing and the next one is accepted. */
    private static String nextReference(Accounting accounting, OutsideSend send) {
        String first = send.txid() + (send.booked() == 0 ? "" : "-" + send.booked());
        String reference = first;
        for (int attempt = 2; isSpent(accounting, reference); attempt++) {
            reference = first + "-" + attempt;
        }
        return reference;
    }

    private static boolean isSpent(Accounting accounting, String reference) {
        CorrectionReferences.Use use = accounting.correctionReferences().find(reference);
        return use != null
                && accounting.outsideSends().bookings().stream().noneMatch(open -> open.sequence() == use.sequence());
    }
}
