package io.otedama.security;

import io.otedama.annotation.Internal;

/**
 * A rate limit: a bucket holds {@code capacity} tokens, is full at first and gets {@code refillPerSecond} new ones
 * evenly over each second. It counts in billionths of a token with integer arithmetic, so nothing is lost to rounding
 * however often it is called. Not thread-safe. The caller passes in the time, and time that goes backwards counts as no
 * time passed.
 */
@Internal
public final class TokenBucket {
    /** The maximum capacity and refill rate. */
    public static final long MAX_TOKENS = 1_000_000_000L;

    private static final long UNITS_PER_TOKEN = 1_000_000_000L;

    private final long capacityUnits;
    private final long refillPerSecond;
    private final long fullAfterNs;
    private long units;
    private long lastNs;

    /**
     * Creates a full bucket.
     *
     * @param capacity the maximum burst, from 1 to {@value #MAX_TOKENS}
     * @param refillPerSecond the sustained rate, from 1 to {@value #MAX_TOKENS}
     * @param nowNs monotonic time in nanoseconds
     * @throws IllegalArgumentException if the capacity or the rate is out of range
     */
    public TokenBucket(long capacity, long refillPerSecond, long nowNs) {
        requireInRange("capacity", capacity);
        requireInRange("refillPerSecond", refillPerSecond);
        this.capacityUnits = capacity * UNITS_PER_TOKEN;
        this.refillPerSecond = refillPerSecond;
        this.fullAfterNs = (capacityUnits + refillPerSecond - 1) / refillPerSecond;
        this.units = capacityUnits;
        this.lastNs = nowNs;
    }

    /**
     * Takes all of {@code tokens}, or takes none and returns false. A request for more than the capacity always fails.
     */
    public boolean tryTake(long tokens, long nowNs) {
        refill(nowNs);
        if (tokens < 0 || tokens > units / UNITS_PER_TOKEN) {
            return false;
        }
        units -= tokens * UNITS_PER_TOKEN;
        return true;
    }

    /**
     * Returns the nanoseconds from {@code nowNs} until {@link #tryTake} will succeed for that many tokens, which is how
     * long to pause reading. Returns 0 if it would succeed now, and {@link Long#MAX_VALUE} if the request exceeds the
     * capacity.
     */
    public long waitNs(long tokens, long nowNs) {
        refill(nowNs);
        if (tokens < 0 || tokens > capacityUnits / UNITS_PER_TOKEN) {
            return Long.MAX_VALUE;
        }
        long missing = Math.max(tokens * UNITS_PER_TOKEN - units, 0);
        return missing / refillPerSecond + (missing % refillPerSecond == 0 ? 0 : 1);
    }

    private void refill(long nowNs) {
        long elapsedNs = nowNs - lastNs;
        lastNs = nowNs;
        if (elapsedNs >= fullAfterNs) {
            units = capacityUnits;
        } else if (elapsedNs > 0) {
            units = Math.min(units + elapsedNs * refillPerSecond, capacityUnits);
        }
    }

    private static void requireInRange(String name, long value) {
        if (value < 1 || value > MAX_TOKENS) {
            throw new IllegalArgumentException(name + " must be from 1 to " + MAX_TOKENS + ", found " + value);
        }
    }
}
