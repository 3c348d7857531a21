package io.otedama.payment;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PaymentLedger.Kept;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Coins that the wallet has locked for a transaction which is not in the journal yet. Each ends in a payment, or is given back: at once
 * where it is certain that the journal does not have it, else when the books say so. The run's thread.
 */
final class ReservedCoins {
    private final PaymentContext context;
    private final Set<TxOutPoint> all = new HashSet<>();

    ReservedCoins(PaymentContext context) {
        this.context = context;
    }

    /**
     * Those of a transaction that the wallet has just made.
     *
     * @param open payments, whose coins stay locked in any case
     */
    Reservation of(PreparedTransaction transaction, List<Payment> open) {
        Reservation reservation = new Reservation();
        reservation.coins.addAll(transaction.inputs());
        reservation.coins.removeAll(PaymentTransactions.inputs(open));
        all.addAll(reservation.coins);
        return reservation;
    }

    /**
     * Gives back what a silent wallet or journal has left. The books know by now what became of an intent: they are asked through the same
     * ring.
     *
     * @throws PoolException when books or wallet do not answer; the coins stay reserved
     */
    void freeLeftovers() {
        if (!all.isEmpty()) {
            all.removeAll(PaymentTransactions.inputs(context.ledger().open()));
            free(List.copyOf(all));
        }
    }

    private void free(List<TxOutPoint> coins) {
        context.wallet().unlock(coins);
        coins.forEach(all::remove);
    }

    /** The coins of one transaction; closing gives them back, unless its intent may be in the journal. */
    final class Reservation implements AutoCloseable {
        private final List<TxOutPoint> coins = new ArrayList<>();
        private boolean mayBeKept;

        int size() {
            return coins.size();
        }

        Kept publish(PaymentIntentRecord intent) {
            mayBeKept = true;
            Kept kept = context.ledger().publish(intent);
            mayBeKept = kept != Kept.REFUSED;
            if (kept == Kept.DURABLE) {
                coins.forEach(all::remove);
            }
            return kept;
        }

        @Override
        public void close() {
            if (!mayBeKept) {
                free(coins);
            }
        }
    }
}
