package io.otedama.payment.repair;

import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_CANCEL;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cancels payments that can no longer confirm, either on the operator's request or because a transaction that is being
 * booked has replaced them. A cancellation is rejected if it could lead to a double payment. Confined to the payment
 * thread.
 */
final class PaymentCanceller {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final SendsNotInJournal sends;
    private final CancelledPaymentGuard cancelledPayments;

    PaymentCanceller(PaymentContext context, WalletComparison comparison) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.sends = comparison.sends();
        this.cancelledPayments = comparison.cancelledPayments();
    }

    /**
     * Cancels a payment none of whose versions can confirm.
     *
     * @throws PoolException if a version may still confirm, or an unrecorded conflicting transaction pays one of its
     *     payees
     */
    void cancel(long paymentId) {
        Payment payment = ledger.open(paymentId);
        context.requireWalletSynced();
        List<TransactionState> states = context.states(payment);
        boolean isAbandoned = context.hasAbandonedVersion(payment);
        if (isAbandoned) {
            requireAllAbandoned(payment, "payment " + paymentId + " cannot be cancelled");
        }
        for (int i = states.size() - 1; i >= 0; i--) {
            Transaction transaction = payment.transactions().get(i);
            Hash256 conflictingTxid = states.get(i).conflict();
            boolean isReplaced = conflictingTxid != null && PaymentTransactions.hasVersion(payment, conflictingTxid);
            if (isReplaced
                    || !context.canNeverConfirm(states.get(i), PaymentTransactions.inputs(transaction), isAbandoned)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: its transaction "
                        + (isReplaced ? conflictingTxid : transaction.txid())
                        + " may still confirm. Abandon it in the wallet once it has left the mempool, or wait until a"
                        + " conflicting transaction has " + context.confirmations() + " confirmations");
            }
            long paid = conflictingTxid == null ? 0 : context.countPayeesPaidBy(payment, conflictingTxid);
            if (conflictingTxid != null && paid > 0 && !isExplained(conflictingTxid)) {
                throw new PoolException("payment " + paymentId + " cannot be cancelled: transaction " + conflictingTxid
                        + ", which spent its input, pays " + paid
                        + " of its payees, who would be paid twice; run "
                        + PAYOUT_BOOK.command(conflictingTxid).coin(ledger.network()) + " instead");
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
        // A sheet's transactions hold the payouts until they are booked, and the sheet waits for this cancellation.
        boolean isOnSheet = sends.ofRestore(sends.review()).stream()
                .anyMatch(send -> send.txid().equals(txid));
        return isOnSheet || sends.isResolved(txid);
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
        ledger.recordStatus(payment, Status.CANCELLED, 0, payment.newest().txid());
    }

    /**
     * A transaction that is being booked, and that may have been made in place of open payments.
     *
     * @param payees the accounts that it may pay, both addresses and names
     * @param overpays whether it pays an address more than that was owed, which changes with each cancellation
     */
    record Replacement(WalletTransaction transaction, Set<Integer> payees, BooleanSupplier overpays) {}

    /** Returns whether {@link #cancelReplaced} would cancel a payment. */
    boolean replacesAny(Replacement replacement) {
        return ledger.open().stream().anyMatch(payment -> isReplaced(payment, replacement));
    }

    /** Cancels the open payments that this transaction has replaced. */
    void cancelReplaced(Replacement replacement) {
        for (Payment payment : ledger.open()) {
            if (isReplaced(payment, replacement)) {
                cancelAndUnlock(payment);
            }
        }
    }

    /**
     * Throws while a payment that has lost an input waits for the operator to cancel it. A transaction that has paid its
     * miners instead would be booked as an excess, and the cancellation would then pay them again.
     *
     * @param isPayee selects the accounts that the transaction may pay
     */
    void requireNoneDue(Predicate<Integer> isPayee) {
        for (Payment payment : ledger.open()) {
            if (!payment.isByHand()
                    && payees(payment).stream().anyMatch(isPayee)
                    && hasLostInput(payment)
                    && unbookedConflicts(payment).isEmpty()) {
                throw new PoolException("nothing more was booked: payment " + payment.id()
                        + " has lost an input, and a transaction to be booked may have paid its miners instead. Run "
                        + PAYOUT_CANCEL.command(payment.id()).coin(ledger.network()) + " first");
            }
        }
    }

    private boolean hasLostInput(Payment payment) {
        return context.states(payment).stream().allMatch(state -> state.status() == TransactionState.Status.CONFLICTED);
    }

    /** Returns the conflicting transactions that pay the same miners, and so prevent {@link #cancel} until they are booked. */
    private List<WalletTransaction> unbookedConflicts(Payment payment) {
        return context.states(payment).stream()
                .map(TransactionState::conflict)
                .filter(Objects::nonNull)
                .filter(txid -> sends.listed().contains(txid) && !sends.isResolved(txid))
                .filter(txid -> context.countPayeesPaidBy(payment, txid) > 0)
                .flatMap(txid -> wallet.find(txid).stream())
                .toList();
    }

    private boolean isReplaced(Payment payment, Replacement replacement) {
        if (isSpentBy(payment, replacement.transaction)) {
            return true;
        }
        if (Collections.disjoint(replacement.payees, payees(payment))) {
            return false;
        }
        // A later transaction would cancel the payment too late for this one. It holds payouts until it is booked.
        return hasLostInput(payment)
                ? unbookedConflicts(payment).stream().anyMatch(later -> isSpentBy(payment, later))
                : isPaidManually(payment, replacement);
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
                    + "; book it when it has " + context.confirmations() + " confirmations");
        }
        return true;
    }

    /**
     * Returns whether the payment is in no mempool, and the operator has paid its miners manually instead.
     *
     * @throws PoolException if so, but the wallet may still rebroadcast the payment
     */
    private boolean isPaidManually(Payment payment, Replacement replacement) {
        if (!isUnsent(payment)) {
            return false;
        }
        boolean isReplaced = context.hasAbandonedVersion(payment) || replacement.overpays.getAsBoolean();
        if (isReplaced) {
            requireAllAbandoned(
                    payment,
                    "transaction " + replacement.transaction.txid() + " pays miners of payment " + payment.id()
                            + ", which cannot be replaced");
        }
        return isReplaced;
    }

    /** Returns the addresses that a payment pays, and the named accounts whose money it includes. */
    private List<Integer> payees(Payment payment) {
        List<Integer> names =
                ledger.query(accounting -> accounting.transfers().unpaid().sources(payment.id()));
        return Stream.concat(payment.outputs().stream().map(Output::account), names.stream())
                .toList();
    }

    /** Returns whether a version could still confirm, but none is in the chain or the mempool. */
    private boolean isUnsent(Payment payment) {
        Set<TransactionState.Status> ofValidVersions = context.states(payment).stream()
                .map(TransactionState::status)
                .filter(status -> status != TransactionState.Status.CONFLICTED)
                .collect(Collectors.toSet());
        return ofValidVersions.equals(Set.of(TransactionState.Status.UNKNOWN));
    }
}
