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
 * One payment in several transactions, of which only one can confirm: dearer ones that the pool makes itself, and those that the
 * operator made with the wallet's own tools. Each is in the journal before the pool sends it. The run's thread.
 *
 * <pre>
 *   refused for its fee, or waits:  6 h, 12 h, 24 h, 48 h after it was decided ──> a dearer version, by itself, {@link #MAX_VERSIONS} in all
 * </pre>
 */
final class PaymentVersions {
    /** Beyond so many the pool makes no further one by itself. */
    static final int MAX_VERSIONS = 5;

    /** A payment that waits for so long gets its second version; each further one comes after twice the time. */
    static final Duration FIRST_RAISE = Duration.ofHours(6);

    /** Between two tries that lead to nothing. */
    static final Duration RETRY = Duration.ofMinutes(10);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final BroadcastCheck broadcasts;
    private final Map<Long, Long> triedNs = new HashMap<>();

    PaymentVersions(PaymentContext context, BroadcastCheck broadcasts) {
        this.context = context;
        this.ledger = context.ledger();
        this.broadcasts = broadcasts;
    }

    /**
     * Takes a foreign transaction that spends the payment's coins for another version of it, if that is what it is.
     *
     * @return false when it does not pay what the payment pays, or pays miners beside that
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
                "that payment " + payment.id() + " was replaced");
        return true;
    }

    private boolean paysTheSame(Payment payment, WalletTransaction other) {
        List<PaymentOutput> ours = outputs(payment);
        List<PaymentOutput> beside = new ArrayList<>(other.outputs());
        return !ours.isEmpty()
                && ours.stream().allMatch(beside::remove)
                && ledger.minerScripts().paid(beside).isEmpty();
    }

    /** What every version of it pays; empty when one of its accounts is no address any more. */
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

    /** A waiting payment's next version, when it has waited long enough for one. */
    boolean isRaiseDue(Payment payment) {
        int versions = payment.transactions().size();
        long waits = context.clock().epochMillis() - payment.sinceMillis();
        return versions < MAX_VERSIONS && waits >= FIRST_RAISE.toMillis() << (versions - 1);
    }

    /**
     * Raises the fee unless that was tried lately, or often enough.
     *
     * @param others open payments, this one among them
     * @return what is in the way; empty when it was done
     */
    Optional<String> raiseByItself(Payment payment, List<Payment> others) {
        if (payment.transactions().size() >= MAX_VERSIONS) {
            return Optional.of("it was raised " + (MAX_VERSIONS - 1) + " times already, more only on request");
        }
        Long tried = triedNs.get(payment.id());
        long now = context.clock().nanoTime();
        if (tried != null && now - tried < RETRY.toNanos()) {
            return Optional.of("its fee could not be raised, that is tried again");
        }
        triedNs.keySet().retainAll(others.stream().map(Payment::id).toList());
        triedNs.put(payment.id(), now);
        try {
            raise(payment, others);
            return Optional.empty();
        } catch (PoolException e) {
            return Optional.of("its fee cannot be raised: " + e.getMessage());
        }
    }

    /**
     * Makes a dearer version, writes it down and sends it. The pool bears the difference: payees get what they were to get.
     *
     * @param others open payments, this one among them
     * @throws PoolException when that is not possible; then the older versions go on as they were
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
                throw new PoolException(
                        "the wallet made " + dearer + ", which is no dearer version of payment " + payment.id());
            }
            BroadcastCheck.Pass pass = broadcasts.open();
            if (coins.publish(ledger.intent(payment.id(), dearer, payment.outputs())) != Kept.DURABLE) {
                throw new JournalException("the journal does not take a dearer version of payment " + payment.id());
            }
            result = pass.send(dearer.raw(), dearer.txid());
        }
        if (!result.isSuccess()) {
            throw new PoolException("payment " + payment.id() + " has a dearer version, but the node does not take it: "
                    + result.reason());
        }
        ledger.mark(payment.id(), Status.BROADCAST, 0, dearer.txid());
    }

    /** What somebody else made and the books count as a payment may pay people whom the dearer version would forget. */
    private void checkOutputs(Hash256 txid, List<PaymentOutput> ours) {
        if (!ours.containsAll(context.wallet().sentBy(txid))) {
            throw new PoolException(
                    "transaction " + txid + " pays others as well; raise it with the wallet's own tools");
        }
    }

    private TransactionPlan plan(Payment payment) {
        List<PaymentOutput> outputs = outputs(payment);
        if (outputs.isEmpty()) {
            throw new PoolException("payment " + payment.id() + " pays an account that is no address any more");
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
