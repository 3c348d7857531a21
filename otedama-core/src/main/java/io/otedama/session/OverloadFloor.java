package io.otedama.session;

import io.otedama.chain.Difficulty;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The lowest difficulty at which one session keeps to {@link ShareLoad#minShareIntervalNs}. It estimates the hashrate
 * from all of the session's shares, credited or not and of any difficulty. Confined to the session's event loop; it
 * allocates only when the floor changes.
 */
final class OverloadFloor {
    /** The estimate's weight is halved after this many shares, or after this many minimum intervals. */
    private static final int WINDOW_SHARES = 32;

    /**
     * The fraction of the floor below which the required difficulty must drop for the floor to fall. A floor is up to
     * twice the required difficulty, so the extra margin keeps random variation from moving it.
     */
    private static final double FALL_THRESHOLD = 1.0 / 3;

    private double work;
    private double elapsedNs;
    private int shares;
    private long lastNs;

    private @Nullable Difficulty floor;
    private double floorValue;

    OverloadFloor(long nowNs) {
        lastNs = nowNs;
    }

    /** Returns the current floor, a power of two, or null if there is none. */
    @Nullable
    Difficulty difficulty() {
        return floor;
    }

    void onShare(Difficulty difficulty) {
        work += valueOf(difficulty);
        shares++;
    }

    /**
     * Recomputes the floor, and returns whether it has changed.
     *
     * @param current the session's difficulty; no floor is set while that is high enough
     * @param mayFall false while a backlog hides some of the session's shares
     */
    boolean update(long minIntervalNs, Difficulty current, boolean mayFall, long nowNs) {
        elapsedNs += Math.max(0, nowNs - lastNs);
        lastNs = nowNs;
        if (shares >= WINDOW_SHARES || (minIntervalNs > 0 && elapsedNs > (double) WINDOW_SHARES * minIntervalNs)) {
            work /= 2;
            elapsedNs /= 2;
            shares /= 2;
        }
        // Counting at least one interval keeps a lucky first share from being mistaken for a high hashrate.
        double required = minIntervalNs == 0 ? 0 : work * minIntervalNs / Math.max(elapsedNs, (double) minIntervalNs);
        boolean rises = required > Math.max(floorValue, valueOf(current));
        boolean falls = mayFall && required < floorValue * FALL_THRESHOLD;
        if (!rises && !falls) {
            return false;
        }
        floorValue = required == 0 ? 0 : Math.scalb(2.0, Math.getExponent(required));
        floor = required == 0 ? null : Difficulty.of(new BigDecimal(floorValue));
        return true;
    }

    /** Converts a difficulty to a double without {@code BigDecimal.doubleValue}, which allocates. */
    static double valueOf(Difficulty difficulty) {
        return difficulty.unscaled() * Math.pow(10, -difficulty.scale());
    }
}
