package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Payments under way that a pool without a wallet finds at its start. Nobody sends them again or learns that they are final, and what
 * they pay is owed by no coinbase meanwhile.
 *
 * @param sinceMillis when the oldest of them was decided, milliseconds since 1970
 */
record UnfollowedPayments(int count, long sinceMillis) {
    static final UnfollowedPayments NONE = new UnfollowedPayments(0, 0);

    /** After so long nodes forget a transaction that is in no block. What a command paid for a stopped pool is final before. */
    private static final long USUAL_MILLIS = TimeUnit.DAYS.toMillis(14);

    static UnfollowedPayments find(Accounting books) {
        List<Payment> open = books.payments().open().stream()
                .filter(payment -> !payment.isByHand())
                .toList();
        long since = open.stream().mapToLong(Payment::sinceMillis).min().orElse(0);
        return new UnfollowedPayments(open.size(), since);
    }

    /** Degraded when one has waited for longer than a payment should take; null when there are none. */
    @Nullable
    ComponentHealth health(long nowMillis) {
        if (count == 0) {
            return null;
        }
        String detail = "payments under way that no wallet follows: " + count
                + ". If a node forgets one, nobody sends it again. Name the"
                + " wallet that made them until they are final, or stop the pool and use payout run";
        return nowMillis - sinceMillis > USUAL_MILLIS
                ? ComponentHealth.degraded("payments", detail)
                        .because(
                                "no wallet follows payments that are under way",
                                "Name the wallet that made them until they are final, or stop the pool and use payout run.")
                : ComponentHealth.up("payments", detail);
    }
}
