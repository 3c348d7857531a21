package io.otedama.internal;

/**
 * The present in epoch milliseconds, as far as the clocks of the pool and its node agree on it. An address delay starts at the
 * later time and ends by the earlier one, so that one wrong clock cannot shorten it.
 */
public record DelayTime(long earliestMillis, long latestMillis) {
    /** Returns the time by a single clock. */
    public static DelayTime of(long epochMillis) {
        return new DelayTime(epochMillis, epochMillis);
    }
}
