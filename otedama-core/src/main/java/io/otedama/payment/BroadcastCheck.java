package io.otedama.payment;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.ObstacleException.PaymentsHeldException;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import java.time.Duration;
import java.util.List;

/**
 * The safety check that precedes every broadcast or rebroadcast of a payment transaction. It permits the broadcast only
 * if
 *
 * <ul>
 *   <li>the wallet is synced and on the same branch as the pool;
 *   <li>no block or upstream payment that miners were credited for has been lost (but see {@link #openForPending});
 *   <li>the wallet has every confirmed payment of the journal, and the journal every payment of the wallet;
 *   <li>the continuous backup, if there is one, has the transaction's intent.
 * </ul>
 *
 * <p>Callers lock the UTXOs, call {@link #acquirePermit}, journal the payment and then call {@link Permit#send}. Confined to the
 * payment thread.
 */
final class BroadcastCheck {
    /** How long a passed check stays valid. Other payers wait longer than this for locked UTXOs, so nothing can change meanwhile. */
    static final Duration PERMIT_VALIDITY = Duration.ofSeconds(8);

    private final PaymentContext context;
    private final UnbookedTransactions sends;
    private final MissingPayments missingPayments;
    private final LostBlocks lostBlocks;
    private final LostReceipts lostReceipts;
    private final ReservedUtxos reservedUtxos;
    private final CancelledPayments cancelledPayments;
    private final WriteAhead writeAhead;

    BroadcastCheck(PaymentContext context) {
        this.context = context;
        this.cancelledPayments = new CancelledPayments(context);
        this.sends = new UnbookedTransactions(context, cancelledPayments);
        this.missingPayments = new MissingPayments(context);
        this.lostBlocks = new LostBlocks(context);
        this.lostReceipts = new LostReceipts(context);
        this.reservedUtxos = new ReservedUtxos(context);
        this.writeAhead = new WriteAhead(context.ledger().journal());
    }

    UnbookedTransactions sends() {
        return sends;
    }

    MissingPayments missingPayments() {
        return missingPayments;
    }

    LostBlocks lostBlocks() {
        return lostBlocks;
    }

    LostReceipts lostReceipts() {
        return lostReceipts;
    }

    ReservedUtxos reservedUtxos() {
        return reservedUtxos;
    }

    CancelledPayments cancelledPayments() {
        return cancelledPayments;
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
     * @throws PaymentsHeldException if the operator must decide something first
     * @throws PaymentsWaitException if the wallet is behind its chain
     */
    Permit acquirePermit() {
        Permit permit = new Permit();
        check();
        return permit;
    }

    /**
     * Like {@link #acquirePermit}, for a payment that is in the journal already. Lost blocks do not hold it, because they cannot
     * be reversed until it is final.
     */
    Permit openForPending() {
        Permit permit = new Permit();
        check(false);
        return permit;
    }

    /** Runs the check without broadcasting anything. Makes no wallet call for a new ledger without miners. */
    void check() {
        check(true);
    }

    private void check(boolean holdsForLostBlocks) {
        if (!context.ledger().hasMiners() && !context.ledger().isUnreconciled()) {
            sends.skipComparison();
            return;
        }
        context.otherBranch().ifPresent(block -> {
            throw new PaymentsHeldException(
                    Obstacle.OTHER_BRANCH, "payouts are on hold: " + PaymentContext.explainOtherBranch(block));
        });
        context.requireWalletSynced();
        List<BlockBook.Entry> blocks = holdsForLostBlocks ? lostBlocks.find() : List.of();
        if (!blocks.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.LOST_BLOCKS, LostBlocks.explain(blocks));
        }
        List<WalletReceipt> receipts = lostReceipts.find();
        if (!receipts.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.LOST_RECEIPTS, lostReceipts.explain(receipts));
        }
        List<WalletSend> unknown = sends.find();
        List<Hash256> missing = missingPayments.find(sends.listed());
        if (!missing.isEmpty()) {
            throw new PaymentsHeldException(Obstacle.MISSING_PAYMENTS, MissingPayments.explain(missing));
        }
        if (!unknown.isEmpty()) {
            WalletSend first = unknown.get(0);
            throw new PaymentsHeldException(
                    first.payeesUnknown() ? Obstacle.UNKNOWN_PAYEES : Obstacle.UNKNOWN_SENDS,
                    sends.explain(unknown) + feeAdvice(first));
        }
        context.ledger().markReconciled();
    }

    /**
     * Returns the advice to pass the fee to {@code payout paid}. That command does not query the wallet, so the
     * operator must supply a fee that the miners bore.
     */
    private String feeAdvice(WalletSend send) {
        if (!send.payeesUnknown()
                || send.height() == WalletSend.WAITS
                || context.policy().feePayer() != FeePayer.OUTPUTS) {
            return "";
        }
        return context.wallet()
                .find(send.txid())
                .filter(transaction -> transaction.fee() > 0)
                .map(transaction -> ". If the pool made it, the miners bore its fee: add `--deducted-fee "
                        + CoinUnit.of(context.ledger().network()).format(transaction.fee()) + "` to `payout paid`")
                .orElse("");
    }
}
