package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.util.List;
import java.util.Map;

/**
 * Cancels payments that can no longer confirm, either on the operator's request or because a transaction that is being
 * booked has replaced them. A cancellation is rejected if it could lead to a double payment. Confined to the payment
 * thread.
 */
final class Cancellations {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final UnbookedTransactions sends;
    private final CancelledPayments cancelledPayments;

    Cancellations(PaymentContext context, BroadcastCheck broadcastCheck) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.sends = broadcastCheck.sends();
        this.cancelledPayments = broadcastCheck.cancelledPayments();
    }

    /**
     * Cancels a payment none of whose versions can confirm.
     *
     * @throws PoolException if a version may still confirm, or an unrecorded conflicting transaction pays one of its
     *     payees
     */
    void cancel(long paymentId) {
        Payment payment = ledger.open(paymentId);
        List<TransactionState> states = context.states(payment);
        boolean isAbandoned = context.hasAbandonedVersion(payment);
        if (isAbandoned) {
            requireAllAbandoned(payment, "payment " + paymentId + " cannot be cancelled");
        }
        for (int i = 0; i < states.size(); i++) {
            Transaction transaction = payment.transactions().get(i);
            Hash256 conflictingTxid = states.get(i).conflict();
            if ((conflictingTxid != null && PaymentTransactions.hasVersion(payment, conflictingTxid))
                    || !context.canNeverConfirm(states.get(i), PaymentTransactions.inputs(transaction), isAbandoned)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: its transaction "
                        + transaction.txid()
                        + " may still confirm. Abandon it in the wallet once it has left the mempool, or wait until a"
                        + " conflicting transaction has " + context.policy().confirmations() + " confirmations");
            }
            long paid = conflictingTxid == null ? 0 : context.countPayeesPaidBy(payment, conflictingTxid);
            if (conflictingTxid != null && paid > 0 && !isExplained(conflictingTxid)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: transaction " + conflictingTxid
                        + ", which spent its input, pays " + paid
                        + " of its payees, who would be paid twice; run `payout book " + conflictingTxid + "` instead");
            }
        }
        payment.transactions().forEach(version -> wallet.abandon(version.txid()));
        cancelAndUnlock(payment);
    }

    /**
     * Throws if the wallet may still rebroadcast a version of the payment. Abandoning one version does not stop it from
     * rebroadcasting the others.
     */
    private void requireAllAbandoned(Payment payment, String errorPrefix) {
        List<Hash256> remaining = context.versionsToAbandon(payment);
        if (!remaining.isEmpty()) {
            throw new PoolException(errorPrefix + " while the wallet may rebroadcast it; first "
                    + PaymentContext.abandonAdvice(remaining));
        }
    }

    private boolean isExplained(Hash256 txid) {
        context.requireWalletSynced();
        var unused = sends.find();
        return sends.isResolved(txid);
    }

    /**
     * Returns the payment's amounts to the payees' balances. The inputs are unlocked first: after a crash in between, the
     * next round locks an open payment's inputs again, whereas nothing would unlock those of a cancelled one.
     */
    private void cancelAndUnlock(Payment payment) {
        // The wallet skips inputs that are already spent.
        wallet.unlock(List.copyOf(PaymentTransactions.inputs(List.of(payment))));
        // If a version reappears, it must be detected as unrecorded.
        payment.transactions().forEach(version -> sends.forget(version.txid()));
        cancelledPayments.add(payment);
        ledger.recordStatus(
                payment, Status.CANCELLED, 0, payment.transactions().get(0).txid());
    }

    /** Returns whether {@link #cancelReplaced} would cancel a payment. */
    boolean replacesAny(WalletTransaction transaction, Map<List<Integer>, Long> paid) {
        return ledger.open().stream().anyMatch(payment -> isReplaced(payment, transaction, paid));
    }

    /**
     * Cancels the open payments that this transaction has replaced.
     *
     * @param paid base units that it sends, by the accounts of each address
     */
    void cancelReplaced(WalletTransaction transaction, Map<List<Integer>, Long> paid) {
        for (Payment payment : ledger.open()) {
            if (isReplaced(payment, transaction, paid)) {
                cancelAndUnlock(payment);
            }
        }
    }

    private boolean isReplaced(Payment payment, WalletTransaction transaction, Map<List<Integer>, Long> paid) {
        return isSpentBy(payment, transaction) || isPaidManually(payment, transaction.txid(), paid);
    }

    /**
     * Returns whether the transaction has spent inputs of the payment.
     *
     * @throws PoolException if it has, but the payment could still confirm
     */
    private boolean isSpentBy(Payment payment, WalletTransaction transaction) {
        if (PaymentTransactions.inputs(List.of(payment)).stream().noneMatch(transaction.inputs()::contains)) {
            return false;
        }
        boolean isFinal = context.isFinal(transaction.txid(), transaction.inputs());
        if (!isFinal || !PaymentTransactions.conflictsWithAllVersions(transaction.inputs(), payment)) {
            throw new PoolException("transaction " + transaction.txid() + " spends an input of payment " + payment.id()
                    + "; book it when it has " + context.policy().confirmations() + " confirmations");
        }
        return true;
    }

    /**
     * Returns whether the payment is in no mempool, and the operator has paid its miners manually instead.
     *
     * @throws PoolException if so, but the wallet may still rebroadcast the payment
     */
    private boolean isPaidManually(Payment payment, Hash256 manualTxid, Map<List<Integer>, Long> paid) {
        List<Integer> payees = payment.outputs().stream().map(Output::account).toList();
        if (paid.keySet().stream().flatMap(List::stream).noneMatch(payees::contains)
                || context.states(payment).stream()
                        .anyMatch(state -> state.status() != TransactionState.Status.UNKNOWN)) {
            return false;
        }
        boolean isReplaced = context.hasAbandonedVersion(payment) || overpays(paid);
        if (isReplaced) {
            requireAllAbandoned(
                    payment,
                    "transaction " + manualTxid + " pays miners of payment " + payment.id()
                            + ", which cannot be replaced");
        }
        return isReplaced;
    }

    /** Whether any address receives more than its payable balance. */
    private boolean overpays(Map<List<Integer>, Long> paid) {
        Map<Integer, Long> owed = ledger.payable();
        return paid.entrySet().stream().anyMatch(sent -> Booking.sum(owed, sent.getKey()) < sent.getValue());
    }
}
