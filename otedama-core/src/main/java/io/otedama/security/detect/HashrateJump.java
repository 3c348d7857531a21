package io.otedama.security.detect;

/**
 * Detects a worker whose hashrate suddenly multiplies, as happens with rented or hijacked hashrate or a stolen
 * name. Recent work is an exponential window of {@value #SHORT_MS} ms. The baseline is a window of {@value
 * #LONG_MS} ms minus one of {@value #MIDDLE_MS} ms, so that the jump itself is excluded. It covers only active
 * time, so resuming after a pause is not a jump.
 *
 * <p>The baseline rate R is the work in the long window minus the work in the middle window, divided by the difference
 * between their observed times. A window of length T has observed {@code T * (1 - exp(-active / T))}, where {@code
 * active} is the worker's active time. The tolerated number of recent shares is {@code factor * R} times the length of
 * the short window, divided by the mean work of a recent share. A jump is reported if there are at least {@value
 * #MIN_SHARES} recent shares, and the statistical evidence ({@link PoissonTail}) that they exceed the tolerated
 * number reaches {@code evidence}.
 *
 * <p>The test counts shares rather than work, since variance comes from their number; at one share per 5 s, eight
 * times the usual rate is just enough. It starts after {@code learnMs} and {@value #LEARN_SHARES} shares, because
 * farms start up one ASIC at a time.
 *
 * <p>Curtailing most ASICs of a shared login, or a restart loop, lowers the baseline. R is therefore at least half of the
 * worker's former peak, which fades over a week. That leaves the test of a steady worker unchanged.
 */
final class HashrateJump {
    static final long SHORT_MS = 600_000;
    static final long LONG_MS = 6 * 3_600_000L;
    static final long MIDDLE_MS = 1_800_000;
    static final double MIN_SHARES = 30;
    static final double LEARN_SHARES = 100;

    private static final long PEAK_MS = 7 * 24 * 3_600_000L;

    /** The highest recent work up to now, up to the start of this {@link #MIDDLE_MS}, and up to that of the previous one. */
    private double peakWork;

    private double pendingPeakWork;
    private double formerPeakWork;
    private double recentShares;
    private double recentWork;
    private double longWork;
    private double middleWork;
    private double totalShares;
    private long activeMs;

    /**
     * Adds the shares and work of the last {@code elapsedMs}.
     *
     * @return the ratio of the recent hashrate to the baseline, or 0 if there is no jump
     */
    double observe(JumpConfig config, long elapsedMs, double shares, double work) {
        boolean jumped = isJump(config, elapsedMs, shares, work);
        double ratio = jumped ? recentWork / (baselineRate() * SHORT_MS) : 0;
        if (recentShares >= 1) {
            longWork = longWork * Math.exp(-(double) elapsedMs / LONG_MS) + work;
            middleWork = middleWork * Math.exp(-(double) elapsedMs / MIDDLE_MS) + work;
            totalShares += shares;
            trackPeak(elapsedMs);
            activeMs += elapsedMs;
        }
        return ratio;
    }

    private void trackPeak(long elapsedMs) {
        peakWork = Math.max(
                peakWork * Math.exp(-(double) elapsedMs / PEAK_MS), recentShares >= MIN_SHARES ? recentWork : 0);
        if ((activeMs + elapsedMs) / MIDDLE_MS > activeMs / MIDDLE_MS) {
            formerPeakWork = pendingPeakWork;
            pendingPeakWork = peakWork;
        }
    }

    private boolean isJump(JumpConfig config, long elapsedMs, double shares, double work) {
        double decay = Math.exp(-(double) elapsedMs / SHORT_MS);
        recentShares = recentShares * decay + shares;
        recentWork = recentWork * decay + work;
        if (recentShares < MIN_SHARES || activeMs < config.learnMs() || totalShares < LEARN_SHARES) {
            return false;
        }
        double tolerated = config.factor() * baselineRate() * SHORT_MS * recentShares / recentWork;
        return PoissonTail.evidenceAbove(recentShares, tolerated) >= config.evidence();
    }

    /** Returns the baseline rate, in work per millisecond. */
    private double baselineRate() {
        double mean = (longWork - middleWork) / (observedMs(LONG_MS) - observedMs(MIDDLE_MS));
        return Math.max(mean, formerPeakWork / SHORT_MS / 2);
    }

    /** Returns the effective time that an exponential window of the given length has observed. */
    private double observedMs(long windowMs) {
        return windowMs * -Math.expm1(-(double) activeMs / windowMs);
    }

    /** Makes the recent rate the new baseline. Called after an alarm. */
    void resetBaseline() {
        double recentRate = recentWork / SHORT_MS;
        longWork = recentRate * observedMs(LONG_MS);
        middleWork = recentRate * observedMs(MIDDLE_MS);
    }
}
