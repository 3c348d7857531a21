package io.otedama.watch.outcome;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a part of some work is being lost, with Page's cumulative sum test. It weighs a loss of {@value #FAULTY}
 * against one of {@value #ORDINARY}, so evidence grows while more than 7.6% is lost. Not thread-safe.
 *
 * <p>Shares that arrive together are often lost together, so a period counts as at most {@value #MAX_SHARES} shares.
 * A total loss therefore takes four periods to establish, however large the pool is, and a loss of 30% about fourteen.
 */
final class GapTest {
    /** The log-likelihood ratio that establishes a finding: e^-21 is about one in a billion. */
    static final double EVIDENCE_THRESHOLD = 21;

    /** A finding expires when no loss has added to it for this long. */
    static final long QUIET_NS = TimeUnit.HOURS.toNanos(1);

    private static final double ORDINARY = 0.03;
    private static final double FAULTY = 0.15;
    private static final double PER_LOST_SHARE = Math.log(FAULTY / ORDINARY);
    private static final double PER_KEPT_SHARE = Math.log((1 - FAULTY) / (1 - ORDINARY));
    private static final int MAX_SHARES = 4;

    private double evidence;
    private boolean failing;
    private long lastLossNs;

    // Totals since the evidence was last zero.
    private double provenWork;
    private Map<Problem, Double> lost = Map.of();

    /**
     * Adds a period.
     *
     * @param work all the work of its shares, including what was lost
     */
    void add(long nowNs, long shares, double work, Map<Problem, Double> losses) {
        if (work > 0) {
            double fraction = Math.min(1, total(losses) / work);
            double step =
                    (int) Math.min(shares, MAX_SHARES) * (fraction * PER_LOST_SHARE + (1 - fraction) * PER_KEPT_SHARE);
            evidence = Math.min(evidence + step, EVIDENCE_THRESHOLD);
            lastLossNs = step > 0 ? nowNs : lastLossNs;
            failing |= evidence >= EVIDENCE_THRESHOLD;
        }
        if (evidence <= (failing ? EVIDENCE_THRESHOLD / 2 : 0) || nowNs - lastLossNs >= QUIET_NS) {
            reset();
            return;
        }
        provenWork += work;
        if (!losses.isEmpty()) {
            Map<Problem, Double> sums = new EnumMap<>(Problem.class);
            sums.putAll(lost);
            losses.forEach((problem, part) -> sums.merge(problem, part, Double::sum));
            lost = sums;
        }
    }

    private void reset() {
        evidence = 0;
        failing = false;
        provenWork = 0;
        lost = Map.of();
    }

    boolean isFailing() {
        return failing;
    }

    /** Returns the work that was lost since the losses began. */
    double lostWork() {
        return total(lost);
    }

    /** Returns the fraction of the work that was lost since the losses began. */
    double lostFraction() {
        return provenWork == 0 ? 0 : Math.min(1, lostWork() / provenWork);
    }

    /** Returns the reason for most of the lost work; null if none was lost. */
    @Nullable
    Problem mainProblem() {
        return lost.isEmpty()
                ? null
                : lost.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(null);
    }

    static double total(Map<Problem, Double> losses) {
        if (losses.isEmpty()) {
            return 0; // Avoids allocating an iterator for every healthy worker.
        }
        double total = 0;
        for (double part : losses.values()) {
            total += part;
        }
        return total;
    }
}
