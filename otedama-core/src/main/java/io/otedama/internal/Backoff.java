package io.otedama.internal;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles from {@code initial} to {@code max} with each failure, and a
 * random fraction is subtracted so that clients do not all hit a restarted server at once. Not thread-safe.
 */
public final class Backoff {
    private final long firstNs;
    private final long longestNs;
    private final int jitterPercent;
    private final RandomGenerator random;
    private long nextNs;

    /** @param jitterPercent the maximum percentage subtracted from a delay */
    public Backoff(Duration first, Duration longest, int jitterPercent, RandomGenerator random) {
        this.firstNs = first.toNanos();
        this.longestNs = Math.max(longest.toNanos(), firstNs);
        this.jitterPercent = jitterPercent;
        this.random = random;
        this.nextNs = firstNs;
    }

    /** Records a failure and returns the time to wait, in nanoseconds. */
    public long failed() {
        long full = nextNs;
        nextNs = Math.min(longestNs, nextNs * 2);
        return full - random.nextLong(full * jitterPercent / 100 + 1);
    }

    /** Records a success, which resets the delay. */
    public void succeeded() {
        nextNs = firstNs;
    }
}
