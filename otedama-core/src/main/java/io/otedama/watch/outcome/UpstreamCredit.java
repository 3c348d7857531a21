package io.otedama.watch.outcome;

import io.otedama.spi.UpstreamVerdict;
import java.util.Map;

/**
 * Compares the work that miners are credited with on one upstream's jobs with what that upstream accepts. It counts in
 * shares at the upstream's difficulty. Not thread-safe.
 *
 * <p>Two tests run side by side. Shares that met the upstream's target and were not accepted are a loss without any
 * variance. Such shares can also fail to turn up, as when a miner withholds them; that takes a Poisson test, and some
 * hundred shares.
 *
 * <p>Stratum V2 acknowledges in batches, so up to 32 shares may wait for the next acknowledgement without counting as
 * lost.
 */
final class UpstreamCredit {
    /** Stratum V2 acknowledges in batches, so this many shares may lack a response without being lost. */
    private static final int MAX_IN_FLIGHT = 32;

    /** The two hypotheses of the Poisson test, as fractions of the expected shares. */
    private static final double ORDINARY_YIELD = 0.97;

    private static final double FAULTY_YIELD = 0.7;

    private final GapTest responses = new GapTest();
    private long accepted;
    private long failed;
    private long unconfirmed;

    /** Shares that have timed out since the last acceptance, which may be the start of a batch. */
    private long inOpenBatch;

    /** Shares that were due and have been neither accepted nor counted as lost. */
    private long outstanding;

    private double yieldEvidence;
    private boolean isYieldLow;
    private double expectedWork;
    private double missingWork;
    private long lastWorkNs;

    /** @param verdicts the upstream's responses since the pool started */
    void add(long nowNs, UpstreamTally.Period period, Map<UpstreamVerdict, Long> verdicts) {
        long acceptedNow = verdicts.getOrDefault(UpstreamVerdict.ACCEPTED, 0L);
        long unconfirmedNow = verdicts.getOrDefault(UpstreamVerdict.UNCONFIRMED, 0L);
        long failedNow = Finding.total(verdicts) - acceptedNow - unconfirmedNow;
        long newlyAccepted = acceptedIncludingBatch(acceptedNow - accepted, unconfirmedNow - unconfirmed);
        compareResponses(nowNs, period, newlyAccepted, failedNow - failed);
        compareYield(nowNs, period);
        accepted = acceptedNow;
        failed = failedNow;
        unconfirmed = unconfirmedNow;
    }

    /**
     * Returns the newly accepted shares, including the earlier shares of their batch: an acknowledgement also covers
     * those, although the client has timed out on them.
     */
    private long acceptedIncludingBatch(long newlyAccepted, long newlyUnconfirmed) {
        inOpenBatch = Math.min(MAX_IN_FLIGHT, inOpenBatch + newlyUnconfirmed);
        long covered = newlyAccepted > 0 ? inOpenBatch : 0;
        inOpenBatch -= covered;
        return newlyAccepted + covered;
    }

    /**
     * Compares the responses with the shares that were due. The pool also forwards shares that were not due, such as
     * stale blocks, and their rejection is not a loss.
     */
    private void compareResponses(long nowNs, UpstreamTally.Period period, long newlyAccepted, long newlyFailed) {
        outstanding = Math.max(-MAX_IN_FLIGHT, outstanding + period.due() - newlyAccepted);
        long lost = Math.max(Math.min(newlyFailed, Math.max(0, outstanding)), outstanding - MAX_IN_FLIGHT);
        outstanding -= lost;
        long shares = newlyAccepted + lost;
        responses.add(
                nowNs,
                shares,
                shares * period.shareWork(),
                lost == 0 ? Map.of() : Map.of(Problem.NOT_ACCEPTED_UPSTREAM, lost * period.shareWork()));
    }

    private void compareYield(long nowNs, UpstreamTally.Period period) {
        double step = period.due() * Math.log(FAULTY_YIELD / ORDINARY_YIELD)
                + period.expected() * (ORDINARY_YIELD - FAULTY_YIELD);
        yieldEvidence = Math.min(yieldEvidence + step, GapTest.EVIDENCE_THRESHOLD);
        isYieldLow |= yieldEvidence >= GapTest.EVIDENCE_THRESHOLD;
        expectedWork += period.expected() * period.shareWork();
        missingWork += (period.expected() - period.due()) * period.shareWork();
        lastWorkNs = period.expected() > 0 ? nowNs : lastWorkNs;
        if (yieldEvidence <= (isYieldLow ? GapTest.EVIDENCE_THRESHOLD / 2 : 0)
                || nowNs - lastWorkNs >= GapTest.QUIET_NS) {
            yieldEvidence = 0;
            isYieldLow = false;
            expectedWork = 0;
            missingWork = 0;
        }
    }

    boolean isFailing() {
        return responses.isFailing() || isYieldLow;
    }

    /** Returns the credited work that the upstream has not accepted since the losses began. */
    double lostWork() {
        return responses.isFailing() ? responses.lostWork() : Math.max(0, missingWork);
    }

    double lostFraction() {
        return responses.isFailing() ? responses.lostFraction() : lostWork() / expectedWork;
    }
}
