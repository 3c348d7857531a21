package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.repair.WalletComparison;
import io.otedama.spi.BroadcastResult;
import java.time.Duration;

/**
 * The safety check that precedes every broadcast or rebroadcast of a payment transaction. It permits the broadcast only
 * if the {@link WalletComparison} passes, and the continuous backup, if there is one, has the transaction's intent.
 *
 * <p>Callers lock the UTXOs, call {@link #acquirePermit}, journal the payment and then call {@link Permit#send}. Confined to the
 * payment thread.
 */
final class BroadcastCheck {
    /** How long a passed check stays valid. Other payers wait longer than this for locked UTXOs, so nothing can change meanwhile. */
    static final Duration PERMIT_VALIDITY = Duration.ofSeconds(8);

    private final PaymentContext context;
    private final WalletComparison comparison;
    private final ReservedUtxos reservedUtxos;
    private final WriteAhead writeAhead;

    BroadcastCheck(PaymentContext context, WalletComparison comparison) {
        this.context = context;
        this.comparison = comparison;
        this.reservedUtxos = new ReservedUtxos(context);
        this.writeAhead = new WriteAhead(context.ledger().journal());
    }

    ReservedUtxos reservedUtxos() {
        return reservedUtxos;
    }

    WalletComparison comparison() {
        return comparison;
    }

    /** Permission to broadcast, valid for {@link #PERMIT_VALIDITY}. */
    final class Permit {
        private final long issuedNs = context.clock().nanoTime();

        private Permit() {}

        /** @throws PaymentsWaitException if the permission has expired, or the backup lacks the transaction */
        BroadcastResult send(byte[] raw, Hash256 txid) {
            return afterBackup(txid).broadcast(raw, txid);
        }

        /** Waits for the backup, and returns a new permit if that has outlasted this one. */
        private Permit afterBackup(Hash256 txid) {
            return writeAhead.awaitIntent(txid) && hasExpired() ? openForPending() : this;
        }

        private BroadcastResult broadcast(byte[] raw, Hash256 txid) {
            if (hasExpired()) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "checking the wallet and journaling transaction " + txid
                                + " took too long to broadcast it safely; it will be broadcast after the next check of the"
                                + " wallet");
            }
            return context.wallet().broadcast(raw.clone(), txid);
        }

        /**
         * Like {@link #send}, for a replacement of this payment. It is exempt from the time limit while another version
         * is in the mempool: only one of them can confirm, so nobody is paid who would not be paid anyway. Without the
         * exemption a large payment could never be bumped, because Litecoin Core lists its history too slowly for as
         * long as that payment is in the mempool.
         */
        BroadcastResult sendReplacement(Payment payment, byte[] raw, Hash256 txid) {
            Permit permit = afterBackup(txid);
            return permit.hasExpired() && context.isInMempool(payment)
                    ? context.wallet().broadcast(raw.clone(), txid)
                    : permit.broadcast(raw, txid);
        }

        private boolean hasExpired() {
            return context.clock().nanoTime() - issuedNs > PERMIT_VALIDITY.toNanos();
        }
    }

    /**
     * Runs the check for a transaction whose UTXOs are locked.
     *
     * @throws io.otedama.payment.context.ObstacleException.PaymentsHeldException if the operator must decide something first
     * @throws PaymentsWaitException if the wallet is behind its chain
     */
    Permit acquirePermit() {
        Permit permit = new Permit();
        comparison.check();
        return permit;
    }

    /** Like {@link #acquirePermit}, for a payment that is in the journal already. */
    Permit openForPending() {
        Permit permit = new Permit();
        comparison.checkForPending();
        return permit;
    }
}
