package io.otedama.payment.repair;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.STATUS;

import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operation.PrintedCommand;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.ConfirmedPaymentCheck.Discrepancy;
import io.otedama.payment.repair.PaymentCanceller.Replacement;
import io.otedama.recovery.frozen.payment.Bookings;
import io.otedama.recovery.frozen.payment.Charges;
import io.otedama.recovery.frozen.payment.PayoutAccess;
import io.otedama.recovery.frozen.payment.StatedCharge;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Carries out the operator's commands for resuming payouts that are on hold: {@code book} records a wallet transaction
 * that is missing from the journal as a payment to miners, {@code ignore} declares that such a transaction was not a
 * payment to miners, and {@code cancel} cancels a payment that cannot confirm. Each command is rejected if it could
 * lead to a double payment. Confined to the payment thread.
 */
public final class OperatorDecisions {
    /**
     * What a booking needs from the code that makes payments.
     *
     * @param settle checks every open payment once, and closes those that are final
     * @param rehearse tries {@link OperatorDecisions#bookChecked} on a copy of the ledger, and throws what that throws
     */
    public record PayoutSteps(
            Runnable settle, Bookings.ChargeWriter chargeWriter, BiConsumer<WalletSend, Charges> rehearse) {}

    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;
    private final SendsNotInJournal sends;
    private final BlocksNotInChain blocksNotInChain;
    private final ReceiptsNotInChain receiptsNotInChain;
    private final ConfirmedPaymentCheck confirmedPayments;
    private final PaymentsNotInWallet paymentsNotInWallet;
    private final PaymentCanceller canceller;
    private final CancelledPaymentGuard cancelledPayments;
    private final PayoutAccess restoreAccess;
    private final FeePayer feePayer;
    private final PayoutSteps steps;

    public OperatorDecisions(PaymentContext context, WalletComparison comparison, PayoutSteps steps) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
        this.sends = comparison.sends();
        this.blocksNotInChain = comparison.blocksNotInChain();
        this.receiptsNotInChain = comparison.receiptsNotInChain();
        this.paymentsNotInWallet = comparison.paymentsNotInWallet();
        this.canceller = new PaymentCanceller(context, comparison);
        this.cancelledPayments = comparison.cancelledPayments();
        this.confirmedPayments = comparison.confirmedPayments();
        this.feePayer = comparison.feePayer();
        this.steps = steps;
        this.restoreAccess = new PayoutRestoreAdapter(context);
    }

    /** Returns the transactions that {@link #book} selects when it is given none. */
    public List<Hash256> waiting() {
        context.requireWalletSynced();
        Set<Hash256> txids = new LinkedHashSet<>();
        confirmedPayments.verify().forEach(discrepancy -> txids.add(discrepancy.txid()));
        sends.review().stream().map(WalletSend::txid).forEach(txids::add);
        return List.copyOf(txids);
    }

    /** See {@link PaymentCanceller#cancel}. */
    public void cancel(long paymentId) {
        canceller.cancel(paymentId);
    }

    /**
     * Corrects each {@link Discrepancy}, then records wallet transactions as payments and reduces their payees'
     * balances. The pool absorbs whatever an account received beyond its balance, since the wallet holds the rewards
     * that earned it. That is allowed only when no older block or share can still increase the balance, and after a
     * restore the ledger offsets that excess against credits that are made again later.
     *
     * @param txids the transactions to record; empty for all unrecorded ones
     * @param charges see {@link Charges}
     * @return how many were recorded
     * @throws PoolException if one is not awaiting a decision, an older one is still undecided, a charge is missing or wrong, or older earnings are
     *     not credited yet
     */
    public int book(List<Hash256> txids, List<StatedCharge> charges) {
        sends.checkRestoredEnd(); // The booking removes the evidence.
        Set<Hash256> handled = correct(txids, charges);
        List<WalletSend> unrecorded = findUnrecorded();
        List<WalletSend> chosen = choose(unrecorded, txids, handled);
        requireNoApprovedSheet(sends.ofRestore(unrecorded), chosen);
        requireNoRivals(unrecorded, chosen);
        Charges validated = new Charges(charges, chosen, restoreAccess);
        try (Bookings bookings = startBookings()) {
            chosen.forEach(send -> bookings.track(send, sends.firstSeen(send)));
            for (int i = 0; i < chosen.size(); i++) {
                // Keep the order, because the next comparison starts at the ledger's last payment.
                if (!chosen.get(i).equals(unrecorded.get(i))) {
                    throw new PoolException("book or ignore the older transaction "
                            + unrecorded.get(i).txid() + " first; nothing more was booked");
                }
                book(chosen.get(i), validated, bookings);
                handled.add(chosen.get(i).txid());
            }
        }
        endRestoreIfReconciled();
        return handled.size();
    }

    /** A wallet may list every version of a payment whose fee was bumped, until one of them confirms. */
    private void requireNoRivals(List<WalletSend> unrecorded, List<WalletSend> chosen) {
        Map<TxOutPoint, WalletSend> spentBy = new HashMap<>();
        for (WalletSend send : unrecorded) {
            List<TxOutPoint> inputs = send.height() > 0
                    ? List.of()
                    : wallet.find(send.txid()).map(WalletTransaction::inputs).orElse(List.of());
            for (TxOutPoint input : Set.copyOf(inputs)) {
                WalletSend older = spentBy.putIfAbsent(input, send);
                if (older != null && (chosen.contains(older) || chosen.contains(send))) {
                    throw new PoolException(
                            "nothing more was booked: the transactions " + older.txid() + " and "
                                    + send.txid() + " spend the same input. Run "
                                    + PAYOUT_BOOK.command("all").coin(ledger.network())
                                    + " when one of them has confirmed. If neither is in the mempool, abandon one in the wallet first");
                }
            }
        }
    }

    private void requireNoApprovedSheet(List<WalletSend> ofRestore, List<WalletSend> chosen) {
        if (!ledger.query(accounting -> accounting.restore().procedure() == Procedure.SHEET)) {
            return;
        }
        boolean isUnreconciled = ledger.restore().isUnreconciled();
        if (chosen.stream().anyMatch(send -> isUnreconciled || ofRestore.contains(send))) {
            throw new PoolException("nothing was booked: this ledger has an approved sheet, so only"
                    + " another one can book the payments that a restore has lost. Run "
                    + LEDGER_RECONCILE.command().coin(ledger.network()) + " on the running pool");
        }
        for (WalletSend send : chosen) {
            if (sends.mayBeLostPayout(send)) { // The deprecated procedure would forget what the sheets have credited.
                throw new PoolException("nothing was booked: transaction " + send.txid()
                        + " looks like a payment that a restore has lost, and this ledger has an"
                        + " approved sheet, so only another one can book it. Stop the pool, make"
                        + " journal/RESTORED in its data directory an empty file, start the pool and run "
                        + LEDGER_RECONCILE.command().coin(ledger.network()));
            }
        }
    }

    /** Records one transaction, whose charges and place in the order have been checked. */
    public void bookChecked(WalletSend send, Charges charges) {
        try (Bookings bookings = startBookings()) {
            bookings.track(send, sends.firstSeen(send));
            book(send, charges, bookings);
        }
    }

    private Bookings startBookings() {
        return new Bookings(restoreAccess, steps.chargeWriter, feePayer);
    }

    /**
     * Marks a restored ledger as reconciled once it agrees with the wallet. The next payout round would do this too,
     * but not while payouts are on hold for another reason.
     */
    private void endRestoreIfReconciled() {
        if (ledger.restore().isUnreconciled()
                && context.otherBranch().isEmpty()
                && findUnrecorded().isEmpty()
                && paymentsNotInWallet.find(sends.listed()).isEmpty()) {
            ledger.markReconciled();
        }
    }

    /**
     * Corrects wrongly recorded manual payments and returns their txids. This must come first, or a replacement would
     * be debited in addition to the original.
     */
    private Set<Hash256> correct(List<Hash256> txids, List<StatedCharge> charges) {
        Set<Hash256> handled = new HashSet<>();
        List<Discrepancy> discrepancies = confirmedPayments.verify();
        for (Discrepancy discrepancy : discrepancies) {
            if (isSelected(txids, discrepancy.txid())) {
                requireOwnReplacement(discrepancy);
                sends.forget(discrepancy.txid());
                confirmedPayments.correct(confirmedPayments.attribute(discrepancy, charges));
                cancelledPayments.add(discrepancy.txid(), discrepancy.position().inputs());
                handled.add(discrepancy.txid());
            }
        }
        for (Discrepancy discrepancy : discrepancies) {
            if (!handled.contains(discrepancy.txid()) && !handled.containsAll(txids)) {
                throw new PoolException("book or ignore transaction " + discrepancy.txid() + " first, which "
                        + discrepancy.problem() + "; nothing more was booked");
            }
        }
        return handled;
    }

    /**
     * Rejects the correction if another wallet sent the replacement, because the replacement would then never be
     * recorded.
     */
    private void requireOwnReplacement(Discrepancy discrepancy) {
        Hash256 conflictingTxid = discrepancy.position().state().conflict();
        if (conflictingTxid != null
                && discrepancy.wrong().keySet().stream()
                        .anyMatch(payment -> context.countPayeesPaidBy(payment, conflictingTxid) > 0)
                && findUnrecorded().stream().noneMatch(send -> send.txid().equals(conflictingTxid))
                && !sends.isResolved(conflictingTxid)) {
            throw new PoolException("transaction " + conflictingTxid + " replaced " + discrepancy.txid()
                    + " and pays the same miners, who would be paid twice; run "
                    + PAYOUT_IGNORE
                            .command(discrepancy.txid())
                            .with("--reason", "replaced")
                            .coin(ledger.network()) + " instead");
        }
    }

    private static boolean isSelected(List<Hash256> txids, Hash256 id) {
        return txids.isEmpty() || txids.contains(id);
    }

    private List<WalletSend> findUnrecorded() {
        context.requireWalletSynced();
        return sends.review();
    }

    /**
     * Returns the unrecorded transactions that the command selects.
     *
     * @param handled ids that this command has already handled
     */
    private List<WalletSend> choose(List<WalletSend> unrecorded, List<Hash256> txids, Set<Hash256> handled) {
        List<Hash256> missing = new ArrayList<>(txids);
        missing.removeAll(handled);
        unrecorded.forEach(send -> missing.remove(send.txid()));
        if (!missing.isEmpty()) {
            throw new PoolException(missing.get(0) + " is not waiting to be booked or ignored; check the id against "
                    + STATUS.command() + " while the pool runs");
        }
        return unrecorded.stream()
                .filter(send -> isSelected(txids, send.txid()))
                .toList();
    }

    private void book(WalletSend send, Charges charges, Bookings bookings) {
        if (send.payeesUnknown()) {
            canceller.requireNoneDue(account -> true);
            throw new PoolException(
                    "nothing more was booked: " + new HeldSendAdvice(context, List.of(send)).explainUnknownPayees());
        }
        WalletTransaction transaction = wallet.find(send.txid())
                .filter(found -> found.raw().length > 0)
                .orElseThrow(() -> new PoolException("the wallet lists transaction " + send.txid()
                        + " but cannot return it; check the wallet and try again"));
        settleIfAtLimit();
        // A partly recorded transaction was made manually, so the fee policy does not apply to it.
        long fee = sends.isPartlyRecorded(send) ? 0 : transaction.fee();
        List<Output> outputs = bookings.debit(
                send,
                fee,
                charges,
                (payees, overpays) -> cancelReplaced(new Replacement(transaction, payees, overpays), send, charges));
        if (outputs.isEmpty()) {
            ledger.recordIgnored(send.txid(), "it pays no address");
        } else {
            ledger.recordExternalPayment(send.epochMillis(), transaction, outputs);
        }
        sends.markResolved(send.txid());
    }

    /** Cancels the payments that a transaction has replaced, and throws if another must be cancelled first. */
    private void cancelReplaced(Replacement replacement, WalletSend send, Charges charges) {
        if (canceller.replacesAny(replacement)) {
            // Whether the booking is rejected depends on the balances after the cancellations, which cannot be undone.
            steps.rehearse.accept(send, charges);
            canceller.cancelReplaced(replacement);
        }
        canceller.requireNoneDue(replacement.payees()::contains);
    }

    /** Settles confirmed payments if the limit on open payments has been reached. */
    private void settleIfAtLimit() {
        if (ledger.open().size() >= PaymentLedger.MAX_OPEN) {
            steps.settle.run();
            if (ledger.open().size() >= PaymentLedger.MAX_OPEN) {
                throw new PoolException("too many payments are unconfirmed; try again when some of them are final");
            }
        }
    }

    /**
     * Declares that transactions were not payouts, that a manual payment was recorded correctly, that a lost block is
     * paid anyway, that the wallet may lack a payment, or that payouts need not conflict with a cancelled transaction. It
     * also ends the report of an outflow. All but the first two must be named explicitly.
     *
     * @param txids the ids; empty for all unrecorded transactions and wrongly recorded payments
     * @return how many were ignored
     * @throws PoolException if an id is not waiting for a decision, a cancelled payment has returned, or {@code txids} is
     *     empty and only lost blocks are waiting
     */
    public int ignore(List<Hash256> txids, String reason) {
        List<BlockBook.Entry> lost = blocksNotInChain.find();
        Set<Hash256> handled = new HashSet<>(receiptsNotInChain.accept(txids, reason));
        handled.addAll(sends.dismissOutflows(txids, reason));
        for (BlockBook.Entry block : lost) {
            if (txids.contains(block.hash())) {
                blocksNotInChain.accept(block, reason);
                handled.add(block.hash());
            }
        }
        if (!handled.containsAll(txids)) {
            for (Hash256 txid : paymentsNotInWallet.find(sends.listed())) {
                if (txids.contains(txid)) {
                    paymentsNotInWallet.accept(txid, reason);
                    handled.add(txid);
                }
            }
        }
        if (!handled.isEmpty() && handled.containsAll(txids)) {
            return handled.size();
        }
        Set<Hash256> chosen = new LinkedHashSet<>();
        confirmedPayments.verify().stream()
                .map(Discrepancy::txid)
                .filter(txid -> isSelected(txids, txid))
                .forEach(chosen::add);
        handled.addAll(chosen);
        Map<Hash256, Long> unbookedFees = new HashMap<>();
        List<WalletSend> unrecorded = findUnrecorded();
        handled.addAll(sends.dismissOutflows(txids, reason)); // That may have been their first sight.
        List<Hash256> withRisk = cancelledPayments.withRisk(txids);
        handled.addAll(withRisk);
        List<WalletSend> selected = choose(unrecorded, txids, handled);
        requireNoReturnedPayment(unrecorded, selected);
        for (WalletSend send : selected) {
            if (send.payeesUnknown()) { // Ignoring it is the last step of booking it by hand.
                canceller.requireNoneDue(account -> true);
                unbookedFees.put(send.txid(), unbookedFee(send.txid()));
            }
            chosen.add(send.txid());
        }
        withRisk.forEach(txid -> cancelledPayments.acceptRisk(txid, reason));
        if (txids.isEmpty() && chosen.isEmpty() && !lost.isEmpty()) {
            throw new PoolException(
                    "no transaction is waiting to be booked or ignored, and a lost block must be named explicitly: "
                            + PAYOUT_IGNORE
                                    .command(lost.get(0).hash())
                                    .with("--reason", "lost-block")
                                    .coin(ledger.network()));
        }
        for (Hash256 txid : chosen) {
            ledger.recordIgnored(txid, reason);
            sends.markResolved(txid);
            handled.add(txid);
            // This comes second, so that a command that is repeated after a crash cannot charge the fee twice.
            ledger.recordPoolFee(txid, unbookedFees.getOrDefault(txid, 0L));
        }
        return handled.size();
    }

    /**
     * The cancellation has returned such a payment's amounts to the balances. A manual payment, which has no inputs in the
     * journal, is exempt: its booking may have been undone because it was no payout.
     */
    private void requireNoReturnedPayment(List<WalletSend> unrecorded, List<WalletSend> selected) {
        Map<Hash256, List<TxOutPoint>> cancelled = ledger.history().cancelledTransactions();
        for (WalletSend send : selected) {
            if (!send.payeesUnknown()
                    && !cancelled.getOrDefault(send.txid(), List.of()).isEmpty()) {
                PrintedCommand remedy = sends.ofRestore(unrecorded).contains(send)
                        ? LEDGER_RECONCILE.command().coin(ledger.network())
                        : PAYOUT_BOOK.command(send.txid()).coin(ledger.network());
                throw new PoolException("nothing more was ignored: transaction " + send.txid()
                        + " is a cancelled payment that has returned, and its miners would be paid twice; run "
                        + remedy + " instead");
            }
        }
    }

    /** Returns the part of a manual payment's transaction fee that its payees did not bear; 0 for any other transaction. */
    private long unbookedFee(Hash256 txid) {
        List<Payment> booked = ledger.lastConfirmed().getOrDefault(txid, List.of());
        long deducted =
                booked.stream().mapToLong(payment -> payment.newest().fee()).sum();
        return booked.isEmpty()
                ? 0
                : Math.max(0, wallet.find(txid).map(WalletTransaction::fee).orElse(0L) - deducted);
    }
}
