package io.otedama.metrics;

import java.util.concurrent.TimeUnit;

/**
 * The best shares of a worker, or of several: the greatest difficulty that each would have met, 0 where there is none. Days are those
 * of UTC, times milliseconds since 1970. Immutable.
 *
 * @param ofDay the best of the last day that had a share
 */
public record BestShares(double ever, long everMillis, double ofDay, long ofDayMillis) {
    /** Before the first share. */
    public static final BestShares NONE = new BestShares(0, 0, 0, 0);

    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    /** The best of the day that this moment is in. Allocates nothing. */
    public double today(long nowMillis) {
        return nowMillis / DAY_MS == ofDayMillis / DAY_MS ? ofDay : 0;
    }

    /** With one share more. */
    public BestShares with(double difficulty, long epochMillis) {
        return and(new BestShares(difficulty, epochMillis, difficulty, epochMillis));
    }

    /** Of the shares of both. */
    public BestShares and(BestShares other) {
        BestShares best = other.ever > ever ? other : this;
        long last = Math.max(ofDayMillis, other.ofDayMillis);
        BestShares day = other.today(last) > today(last) ? other : this;
        return new BestShares(best.ever, best.everMillis, day.ofDay, day.ofDayMillis);
    }
}
