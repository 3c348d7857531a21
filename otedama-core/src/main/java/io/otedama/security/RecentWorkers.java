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
    private int inThis;
    private int inLast;

    RecentWorkers(long periodMillis) {
        this.periodMillis = Math.max(periodMillis, 1);
    }

    int count(long nowMillis) {
        turn(nowMillis);
        return inThis + inLast;
    }

    /**
     * Counts a worker as seen in the current period, and returns that period.
     *
     * @param last the value that this method last returned for the worker
     */
    long seen(long last, long nowMillis) {
        turn(nowMillis);
        if (last != period) {
            gone(last);
            inThis++;
        }
        return period;
    }

    /** Removes a worker that was last seen in the given period from the count. */
    void gone(long last) {
        if (last == period) {
            inThis--;
        } else if (last == period - 1) {
            inLast--;
        }
    }

    private void turn(long nowMillis) {
        long now = nowMillis / periodMillis;
        if (now > period) {
            inLast = now == period + 1 ? inThis : 0;
            inThis = 0;
            period = now;
        }
    }
}
