package io.otedama.simulation;

import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.world.Fleet.Submission;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the pool accepts the shares that no fault gives it a reason to reject. Simulated miners submit only valid
 * shares, and the oracle never sees a rejected one, so no other invariant notices what they would have earned.
 */
final class RejectedShares {
    /** Leaves room for the step in which a problem begins, and for stale shares on a busy host. */
    private static final int TOLERATED_PERCENT = 3;

    private static final int TOLERATED_SHARES = 40;

    private final Map<String, Integer> rejectionsByReason = new TreeMap<>();
    private int submitted;

    /** Counts shares that the pool should have accepted. */
    void add(List<Submission> shares) {
        submitted += shares.size();
        shares.stream()
                .filter(share -> share.rejection() != null)
                .forEach(share -> rejectionsByReason.merge(share.rejection(), 1, Integer::sum));
    }

    void check() {
        long rejected = rejectionsByReason.values().stream()
                .mapToLong(Integer::longValue)
                .sum();
        if (rejected > TOLERATED_SHARES && rejected * 100 > (long) submitted * TOLERATED_PERCENT) {
            throw new Violation(Kind.REJECTED_SHARES, toString());
        }
    }

    @Override
    public String toString() {
        return "of " + submitted + " valid shares that no fault affected, the pool rejected " + rejectionsByReason;
    }
}
