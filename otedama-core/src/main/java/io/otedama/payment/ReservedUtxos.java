package io.otedama.payment;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger.WriteResult;
import io.otedama.payment.context.PaymentTransactions;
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
final class ReservedUtxos {
    private final PaymentContext context;
    private final AnnouncedLocks announcedLocks;
    private final Set<TxOutPoint> reserved = new HashSet<>();

    ReservedUtxos(PaymentContext context) {
        this.announcedLocks = new AnnouncedLocks(context);
        this.context = context;
    }

    /**
     * Reserves the inputs of a transaction that the wallet has just prepared.
     *
     * @param open the open payments, whose inputs stay locked in any case
     */
    Reservation reserve(PreparedTransaction transaction, List<Payment> open) {
        Reservation reservation = new Reservation();
        reservation.utxos.addAll(transaction.inputs());
        reservation.utxos.removeAll(PaymentTransactions.inputs(open));
        reserved.addAll(reservation.utxos);
        return reservation;
    }

    /**
     * Unlocks the UTXOs that an unresponsive wallet or journal left reserved. Ledger queries are ordered after earlier
     * writes, so the outcome of those writes is known by now.
     *
     * @throws io.otedama.error.PoolException if the ledger or the wallet does not respond; the UTXOs stay reserved
     */
    void unlockLeftovers() {
        if (!reserved.isEmpty()) {
            reserved.removeAll(PaymentTransactions.inputs(context.ledger().open()));
            unlock(List.copyOf(reserved));
        }
        announcedLocks.release();
    }

    private void unlock(List<TxOutPoint> utxos) {
        context.wallet().unlock(utxos);
        utxos.forEach(reserved::remove);
    }

    /**
     * The inputs of one transaction. Closing unlocks them, unless the payment may already have been written to the
     * journal.
     */
    final class Reservation implements AutoCloseable {
        private final List<TxOutPoint> utxos = new ArrayList<>();
        private boolean mayBeJournaled;

        int size() {
            return utxos.size();
        }

        WriteResult publish(PaymentIntentRecord intent) {
            mayBeJournaled = true;
            WriteResult result = context.ledger().publish(intent);
            mayBeJournaled = result != WriteResult.REFUSED;
            if (result == WriteResult.DURABLE) {
                announcedLocks.onJournaled();
                utxos.forEach(reserved::remove);
            }
            return result;
        }

        @Override
        public void close() {
            if (!mayBeJournaled) {
                unlock(utxos);
            }
        }
    }
}
