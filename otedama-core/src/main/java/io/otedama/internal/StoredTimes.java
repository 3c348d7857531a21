package io.otedama.internal;

import java.time.Duration;
import java.util.Map;

/**
 * Compares the stored time of a past event with the present. One that lies in the future was written by a clock that was
 * ahead, and a wait that is measured from it would last as long as that clock's error. Times are in epoch milliseconds.
 *
 * <p>A wait that may safely end early disregards such a time: see {@link #isInFuture}. Any other wait starts again: see
 * {@link #corrected}. An instance is not thread-safe.
 */
public final class StoredTimes {
    /** Smaller errors are waited out, so that a failover or a step of the clock ends no wait early. */
    private static final long TOLERANCE_MILLIS = Duration.ofHours(1).toMillis();

    private static final int MAX_REMEMBERED = 10_000;

    /** When each time in the future was first seen. */
    private final Map<Long, Long> firstSeen = RecentMap.byUse(MAX_REMEMBERED);

    /** Returns whether an event cannot have happened at its stored time. */
    public static boolean isInFuture(long storedMillis, long nowMillis) {
        return storedMillis - TOLERANCE_MILLIS > nowMillis;
    }

    /**
     * Returns the stored time or, while that is in the future, the moment at which this instance first saw it. The stored
     * time counts again once it is plausible, because it may have been the present clock that was wrong.
     */
    public long corrected(long storedMillis, long nowMillis) {
        return isInFuture(storedMillis, nowMillis) ? firstSeen.merge(storedMillis, nowMillis, Math::min) : storedMillis;
    }
}
