package io.otedama.payment;

import io.otedama.error.PoolException;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a payout run may still pay to each address. A run can take many transactions and rounds, and reads the balances
 * again in each round, so a comparison at its start would not be enough. Confined to the payment thread.
 */
final class RunLimit {
    /** The limit of a run that is not bound to a preview. */
    static final RunLimit NONE = new RunLimit(null);

    /** Base units by output script, which all spellings of an address share. */
    private final @Nullable Map<ByteBuffer, Long> remaining;

    private RunLimit(@Nullable Map<ByteBuffer, Long> remaining) {
        this.remaining = remaining;
    }

    static RunLimit of(PayoutPlan approved) {
        RunLimit limit = new RunLimit(new HashMap<>());
        approved.batches().forEach(limit::add);
        return limit;
    }

    /** Returns the part of a plan's payments that is within the limit, which stays as it is. */
    PayoutPlan cap(PayoutPlan plan, PaymentPlanner planner) {
        if (remaining == null) {
            return plan;
        }
        RunLimit copy = new RunLimit(new HashMap<>(remaining));
        List<Payee> payees = new ArrayList<>();
        for (Payee payee : plan.allPayees()) {
            long amount = copy.takeUpTo(payee);
            if (amount > 0 && amount >= planner.minOutput()) {
                payees.add(payee.withAmount(amount));
            }
        }
        return new PayoutPlan(planner.batches(payees), plan.skipped());
    }

    /**
     * Counts a payment that is about to be journaled.
     *
     * @throws PoolException if it exceeds the limit
     */
    void take(Batch batch) {
        for (Payee payee : batch.payees()) {
            if (takeUpTo(payee) < payee.output().amount()) {
                throw new PoolException(
                        "the payment to " + payee.address() + " exceeds the approved preview; nothing was sent");
            }
        }
    }

    /** Takes as much of a payee's amount as remains, and returns that. */
    long takeUpTo(Payee payee) {
        if (remaining == null) {
            return payee.output().amount();
        }
        long amount = Math.min(payee.output().amount(), remaining.getOrDefault(keyOf(payee), 0L));
        remaining.computeIfPresent(keyOf(payee), (script, before) -> before - amount);
        return amount;
    }

    /** Raises the limit by a batch that was approved, or that was counted and then certainly not journaled. */
    void add(Batch batch) {
        if (remaining != null) {
            for (Payee payee : batch.payees()) {
                remaining.merge(keyOf(payee), payee.output().amount(), Math::addExact);
            }
        }
    }

    private static ByteBuffer keyOf(Payee payee) {
        return ByteBuffer.wrap(payee.output().script());
    }
}
