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
 * Tracks UTXOs that the wallet has locked for a transaction that is not in the journal yet. They are unlocked at once
 * if the transaction is certainly not journaled. If the outcome of the write is unknown, they stay locked until the
 * ledger shows whether the write succeeded. Confined to the payment thread.
 */
final class ReservedCoins {
    private final PaymentContext context;
    private final Set<TxOutPoint> all = new HashSet<>();

    ReservedCoins(PaymentContext context) {
        this.context = context;
    }

    /**
     * Reserves the inputs of a transaction that the wallet has just prepared.
     *
     * @param open the open payments, whose inputs stay locked in any case
     */
    Reservation of(PreparedTransaction transaction, List<Payment> open) {
        Reservation reservation = new Reservation();
        reservation.coins.addAll(transaction.inputs());
        reservation.coins.removeAll(PaymentTransactions.inputs(open));
        all.addAll(reservation.coins);
        return reservation;
    }

    /**
     * Unlocks the UTXOs that an unresponsive wallet or journal left reserved. Ledger queries are ordered after earlier
     * writes, so the outcome of those writes is known by now.
     *
     * @throws PoolException if the ledger or the wallet does not respond; the UTXOs stay reserved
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

    /**
     * The inputs of one transaction. Closing unlocks them, unless the payment may already have been written to the
     * journal.
     */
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
