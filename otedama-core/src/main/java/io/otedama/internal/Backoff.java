package io.otedama.internal;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles from {@code initial} to {@code max} with each failure, and a
 * random fraction is subtracted so that clients do not all hit a restarted server at once. Not thread-safe.
 */
public final class Backoff {
    private final long initialNs;
    private final long maxNs;
    private final int jitterPercent;
    private final RandomGenerator random;
    private long nextNs;

    /** @param jitterPercent the maximum percentage subtracted from a delay */
    public Backoff(Duration initial, Duration max, int jitterPercent, RandomGenerator random) {
        this.initialNs = initial.toNanos();
        this.maxNs = Math.max(max.toNanos(), initialNs);
        this.jitterPercent = jitterPercent;
        this.random = random;
        this.nextNs = initialNs;
    }

    /** Records a failure and returns the time to wait, in nanoseconds. */
    public long failed() {
        long full = nextNs;
        nextNs = Math.min(maxNs, nextNs * 2);
        return full - random.nextLong(full * jitterPercent / 100 + 1);
    }

    /** Records a success, which resets the delay. */
    public void succeeded() {
        nextNs = initialNs;
    }
}
