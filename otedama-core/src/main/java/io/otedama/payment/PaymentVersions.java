package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PaymentLedger.Kept;
import io.otedama.payment.ReservedCoins.Reservation;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Manages the replace-by-fee (RBF) versions of a payment, of which only one can confirm. It creates fee bumps, and
 * adopts those that the operator made with the wallet's {@code bumpfee}.
 *
 * <p>A payment is bumped automatically when the node rejects it, and 6, 12, 24 and 48 hours after its creation, up to
 * {@link #MAX_VERSIONS}. Each version is journaled before the pool broadcasts it. Confined to the payment thread.
 */
final class PaymentVersions {
    /** The number of versions after which automatic bumping stops. */
    static final int MAX_VERSIONS = 5;

    /** The age of an unconfirmed payment at its first bump. Each further bump comes at twice the age. */
    static final Duration FIRST_RAISE = Duration.ofHours(6);

    /** The delay after a bump before the next automatic attempt. */
    static final Duration RETRY = Duration.ofMinutes(10);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final Map<Long, Attempt> attempts = new HashMap<>();

    /** The last automatic bump of a payment, and what to report until the next. */
    private record Attempt(long atNs, String outcome) {}

    PaymentVersions(PaymentContext context, BroadcastCheck broadcasts) {
        this.context = context;
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
    }

    /**
     * Journals a conflicting transaction as another version of the payment, if it is one.
     *
     * @return false if it does not pay the same outputs, or also pays other miners
     */
    boolean adopt(Payment payment, Hash256 rival) {
        Optional<WalletTransaction> found = context.wallet().find(rival);
        if (found.isEmpty() || PaymentTransactions.has(payment, rival)) {
            return false;
        }
        WalletTransaction other = found.get();
        if (!PaymentTransactions.excludes(other.inputs(), payment) || !paysTheSame(payment, other)) {
            return false;
        }
        ledger.keep(
                PaymentLedger.intent(context.clock().epochMillis(), payment.id(), other, payment.outputs()),
                "the replacement of payment " + payment.id());
        return true;
    }

    private boolean paysTheSame(Payment payment, WalletTransaction other) {
        List<PaymentOutput> ours = outputs(payment);
        List<PaymentOutput> beside = new ArrayList<>(other.outputs());
        return !ours.isEmpty()
                && ours.stream().allMatch(beside::remove)
                && ledger.minerScripts().paid(beside).isEmpty();
    }

    /** Returns the outputs that every version pays; empty if one of the accounts is no longer a valid address. */
    private List<PaymentOutput> outputs(Payment payment) {
        List<byte[]> scripts = ledger.scripts(payment);
        List<PaymentOutput> outputs = new ArrayList<>();
        for (int i = 0; i < scripts.size(); i++) {
            if (scripts.get(i).length == 0) {
                return List.of();
            }
            outputs.add(
                    new PaymentOutput(scripts.get(i), payment.outputs().get(i).sent()));
        }
        return outputs;
    }

    /** Whether an unconfirmed payment is old enough for its next bump. */
    boolean isRaiseDue(Payment payment) {
        int versions = payment.transactions().size();
        long waits = context.clock().epochMillis() - payment.sinceMillis();
        return versions < MAX_VERSIONS && waits >= FIRST_RAISE.toMillis() << (versions - 1);
    }

    /**
     * Bumps the fee, unless that was tried recently or the payment has too many versions.
     *
     * @param others all open payments, including this one
     * @return why it was not bumped; empty on success
     */
    Optional<String> raiseByItself(Payment payment, List<Payment> others) {
        if (payment.transactions().size() >= MAX_VERSIONS) {
            return Optional.of(
                    "its fee was already bumped " + (MAX_VERSIONS - 1) + " times; use `payout raise` to bump it again");
        }
        Attempt last = attempts.get(payment.id());
        long now = context.clock().nanoTime();
        if (last != null && now - last.atNs < RETRY.toNanos()) {
            return Optional.of(last.outcome);
        }
        attempts.keySet().retainAll(others.stream().map(Payment::id).toList());
        attempts.put(payment.id(), new Attempt(now, "the last fee bump failed and will be retried"));
        try {
            raise(payment, others);
            return Optional.empty();
        } catch (PoolException e) {
            String why = "its fee cannot be bumped: " + e.getMessage();
            attempts.put(payment.id(), new Attempt(now, why));
            return Optional.of(why);
        }
    }

    /**
     * Creates, journals and broadcasts a replacement. The pool pays the extra fee, so the payees' amounts do not
     * change.
     *
     * @param others all open payments, including this one
     * @throws PoolException if that is not possible; the earlier versions remain valid
     */
    void raise(Payment payment, List<Payment> others) {
        Transaction last = payment.newest();
        TransactionPlan plan = plan(payment);
        checkOutputs(last.txid(), plan.outputs());
        PreparedTransaction dearer = context.wallet().raise(plan, last.raw().clone(), last.fee());
        Set<TxOutPoint> added = new HashSet<>(dearer.inputs());
        added.removeAll(PaymentTransactions.inputs(List.of(payment)));
        BroadcastResult result;
        try (Reservation coins = broadcasts.coins().of(dearer, others)) {
            if (coins.size() < added.size() || !isVersion(dearer, payment, plan)) {
                throw new PoolException("the wallet prepared " + dearer
                        + ", which is not a valid replacement of payment " + payment.id() + "; nothing was sent");
            }
            BroadcastCheck.Pass pass = broadcasts.openForPending();
            if (coins.publish(ledger.intent(payment.id(), dearer, payment.outputs())) != Kept.DURABLE) {
                throw new JournalException("the journal did not store the replacement of payment " + payment.id()
                        + "; check the journal's health");
            }
            result = pass.send(dearer.raw(), dearer.txid());
        }
        if (!result.isSuccess()) {
            throw new PoolException("the node rejected the replacement of payment " + payment.id()
                    + ", whose earlier versions remain valid: " + result.reason());
        }
        ledger.mark(payment.id(), Status.BROADCAST, 0, dearer.txid());
    }

    /**
     * Throws if the transaction also pays addresses that a replacement built from the ledger would drop. That can be so
     * for a transaction that the operator recorded as a payment.
     */
    private void checkOutputs(Hash256 txid, List<PaymentOutput> ours) {
        if (!ours.containsAll(context.wallet().sentBy(txid))) {
            throw new PoolException("transaction " + txid
                    + " also pays addresses outside this payment, which the pool's replacement would omit;"
                    + " bump its fee with the wallet's bumpfee command instead");
        }
    }

    private TransactionPlan plan(Payment payment) {
        List<PaymentOutput> outputs = outputs(payment);
        if (outputs.isEmpty()) {
            throw new PoolException(
                    "payment " + payment.id() + " cannot be bumped: one of its accounts is no longer a valid address");
        }
        return context.policy().plan(outputs, FeePayer.WALLET);
    }

    private static boolean isVersion(PreparedTransaction dearer, Payment payment, TransactionPlan plan) {
        return PaymentMaker.recordBytes(dearer) <= RecordView.MAX_BYTES
                && dearer.outputs().equals(plan.outputs())
                && PaymentTransactions.excludes(dearer.inputs(), payment)
                && !PaymentTransactions.has(payment, dearer.txid())
                && dearer.fee() <= plan.maxFee();
    }
}
