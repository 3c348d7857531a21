package io.otedama.security;

/**
 * Counts the distinct workers seen in the current or previous time period, without iterating over them. Each worker
 * stores the period in which it was last seen. Not thread-safe; its owner synchronises.
 */
final class RecentWorkers {
    /** The period of a worker that was never seen. */
    static final long NEVER = Long.MIN_VALUE;

    private final long periodMillis;
    private long period;
    private int currentCount;
    private int previousCount;

    RecentWorkers(long periodMillis) {
        this.periodMillis = Math.max(periodMillis, 1);
    }

    int count(long nowMillis) {
        advancePeriod(nowMillis);
        return currentCount + previousCount;
    }

    /**
     * Counts a worker as seen in the current period, and returns that period.
     *
     * @param lastSeenPeriod the value that this method last returned for the worker
     */
    long markSeen(long lastSeenPeriod, long nowMillis) {
        advancePeriod(nowMillis);
        if (lastSeenPeriod != period) {
            remove(lastSeenPeriod);
            currentCount++;
        }
        return period;
    }

    /** Removes a worker that was last seen in the given period from the count. */
    void remove(long lastSeenPeriod) {
        if (lastSeenPeriod == period) {
            currentCount--;
        } else if (lastSeenPeriod == period - 1) {
            previousCount--;
        }
    }

    private void advancePeriod(long nowMillis) {
        long currentPeriod = nowMillis / periodMillis;
        if (currentPeriod > period) {
            previousCount = currentPeriod == period + 1 ? currentCount : 0;
            currentCount = 0;
            period = currentPeriod;
        }
    }
}
