package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The transaction fees of the last day's jobs as a part of their subsidy, weighted by how long each job was the newest.
 * It is for display and affects no balance. The day is the current hour and the 23 before it. Only the ledger's thread
 * changes it, but any thread may call {@link #millionths()}.
 */
public final class RecentFees {
    /** The value of {@link #millionths()} when the fees equal the subsidy. */
    public static final long WHOLE = 1_000_000;

    private static final int HOURS = 24;
    private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** A thousand subsidies, which keeps the sums from overflowing. */
    private static final long MAX_RATIO = 1_000 * WHOLE;

    private static final long UNKNOWN = -1;

    // For each hour of the day: the time for which there was a job, and the sum of ratio times duration.
    private final long[] durations = new long[HOURS];
    private final long[] weightedRatios = new long[HOURS];

    private long newestMillis;
    private long newestRatio = UNKNOWN;
    private volatile long mean = UNKNOWN;

    RecentFees() {}

    /** Ends the newest job, because it is unknown for how long the pool was down. */
    void onBoot() {
        newestRatio = UNKNOWN;
        updateMean();
    }

    void onJob(long epochMillis, long subsidy, long fees) {
        long hour = Math.floorDiv(epochMillis, HOUR_MILLIS);
        long elapsedHours = hour - Math.floorDiv(newestMillis, HOUR_MILLIS);
        for (int back = 0; back < Math.min(elapsedHours, HOURS); back++) {
            durations[Math.floorMod(hour - back, HOURS)] = 0;
            weightedRatios[Math.floorMod(hour - back, HOURS)] = 0;
        }
        if (newestRatio != UNKNOWN && epochMillis > newestMillis) {
            long duration = Math.min(epochMillis - newestMillis, HOUR_MILLIS);
            durations[Math.floorMod(hour, HOURS)] += duration;
            weightedRatios[Math.floorMod(hour, HOURS)] += duration * newestRatio;
        }
        newestMillis = epochMillis;
        newestRatio = subsidy > 0 ? ratio(fees, subsidy) : UNKNOWN;
        updateMean();
    }

    private static long ratio(long fees, long subsidy) {
        if (fees / subsidy >= MAX_RATIO / WHOLE) {
            return MAX_RATIO;
        }
        // The subsidy's leading 32 bits are precise enough, and keep the product from overflowing.
        int shift = Math.max(0, Integer.SIZE - Long.numberOfLeadingZeros(subsidy));
        long divisor = subsidy >> shift;
        return ((fees >> shift) * WHOLE + divisor / 2) / divisor;
    }

    private void updateMean() {
        long duration = 0;
        long weighted = 0;
        for (int hour = 0; hour < HOURS; hour++) {
            duration += durations[hour];
            weighted += weightedRatios[hour];
        }
        mean = duration == 0 ? newestRatio : weighted / duration;
    }

    /** Returns the fees in millionths of the subsidy, or null before the first job with a subsidy. */
    public @Nullable Long millionths() {
        long millionths = mean;
        return millionths == UNKNOWN ? null : millionths;
    }

    void write(StateWriter out) {
        out.putLong(newestMillis).putLong(newestRatio);
        for (int hour = 0; hour < HOURS; hour++) {
            out.putLong(durations[hour]).putLong(weightedRatios[hour]);
        }
    }

    void read(StateReader in) {
        newestMillis = in.getLong();
        newestRatio = in.getLong();
        for (int hour = 0; hour < HOURS; hour++) {
            durations[hour] = in.getLong();
            weightedRatios[hour] = in.getLong();
        }
        updateMean();
    }
}
