package io.otedama.payment;

import io.otedama.error.PaymentRefusedException;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The work queue of one payout run. It holds the batches still to be paid, and rearranges them when one cannot be paid
 * as it is:
 *
 * <ul>
 *   <li>A batch that the node rejects is halved until the payee at fault is isolated and can be skipped.
 *   <li>If funds are insufficient, the smallest amounts are paid first, as far as the wallet covers them.
 *   <li>A batch above a fee limit is deferred whole, because its parts would cost more in total.
 * </ul>
 *
 * <p>Not thread-safe.
 */
final class BatchSearch {
    /** After this many consecutive rejections, the cause is taken not to be any one payee. */
    static final int MAX_REFUSALS = 256;

    private final PaymentPlanner planner;
    private final Deque<Batch> waiting;
    private final List<Batch> made = new ArrayList<>();
    private final Map<Payee, String> refused = new LinkedHashMap<>();
    private final Map<Payee, String> deferred = new LinkedHashMap<>();
    private int refusals;
    private int uncovered;
    private boolean isShort;

    BatchSearch(List<Batch> batches, PaymentPlanner planner) {
        this.planner = planner;
        this.waiting = new ArrayDeque<>(batches);
    }

    /** The accounts that are still to be paid. */
    Set<Integer> accounts() {
        return accounts(waiting);
    }

    static Set<Integer> accounts(Collection<Batch> batches) {
        return batches.stream()
                .flatMap(batch -> batch.payees().stream())
                .map(Payee::account)
                .collect(Collectors.toCollection(HashSet::new));
    }

    boolean hasNext() {
        return !waiting.isEmpty();
    }

    Batch next() {
        return waiting.remove();
    }

    void made(Batch batch) {
        made.add(batch);
        refusals = 0;
    }

    /** Replaces an oversized batch with its two halves. */
    void split(Batch batch) {
        List<Batch> halves = batch.halves();
        waiting.addFirst(halves.get(1));
        waiting.addFirst(halves.get(0));
    }

    /**
     * Handles a batch that the node rejected.
     *
     * @return false if the search should be given up
     */
    boolean refuse(Batch batch, PaymentRefusedException why) {
        if (batch.payees().size() > 1) {
            waiting.addAll(batch.halves());
        } else {
            refused.put(batch.payees().get(0), String.valueOf(why.getMessage()));
        }
        return ++refusals < MAX_REFUSALS;
    }

    /** Leaves a batch for a later attempt because its fee is above a limit. */
    void defer(Batch batch, String reason) {
        batch.payees().forEach(payee -> deferred.put(payee, reason));
    }

    /**
     * Shrinks the run after the wallet could not fund this batch.
     *
     * @param funds the wallet's spendable balance in base units
     * @return false if it covers no payee
     */
    boolean cover(Batch batch, long funds) {
        List<Payee> left = new ArrayList<>(batch.payees());
        if (isShort) { // it was the fee: a few less
            int fewer = left.size() - Math.max(1, left.size() / 8);
            uncovered += left.size() - fewer;
            left = left.subList(0, fewer);
        } else {
            isShort = true;
            for (Batch other : waiting) {
                left.addAll(other.payees());
            }
            waiting.clear();
            int all = left.size();
            left = covered(left, funds);
            uncovered = all - left.size();
        }
        if (!left.isEmpty()) {
            waiting.addFirst(new Batch(left));
        }
        return !left.isEmpty();
    }

    /** The first transaction's worth of the smallest amounts that the funds cover. */
    private List<Payee> covered(List<Payee> payees, long funds) {
        payees.sort(Comparator.comparingLong((Payee p) -> p.output().amount()).thenComparingInt(Payee::account));
        List<Payee> covered = new ArrayList<>();
        long sum = 0;
        for (Payee payee : payees) {
            sum = Math.addExact(sum, payee.output().amount());
            if (sum > funds) {
                break;
            }
            covered.add(payee);
        }
        return covered.isEmpty() ? covered : planner.batches(covered).get(0).payees();
    }

    /** Batches that became payments. */
    List<Batch> made() {
        return made;
    }

    /** Payees that the node rejects, with the reason. */
    Map<Payee, String> refused() {
        return refused;
    }

    /** Payees whose batch is above a fee limit, with the reason. */
    Map<Payee, String> deferred() {
        return deferred;
    }

    /** The number of payees that the wallet cannot fund. */
    int uncovered() {
        return uncovered;
    }
}
