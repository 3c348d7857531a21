package io.otedama.security;

import java.util.Arrays;

/** The rate limit buckets of one address, one subnet or the whole pool. Thread-safe. */
final class Rates implements BoundedTable.Ranked {
    /** The heap of an instance and its key. */
    static final int BYTES = 64 + Long.BYTES * GuardedAction.COUNT;

    private final GuardRates limits;
    private final long[] fullAtNs = new long[GuardedAction.COUNT];

    Rates(GuardRates limits, long nowNs) {
        this.limits = limits;
        Arrays.fill(fullAtNs, nowNs);
    }

    /** Takes one token if one is available, and returns whether it did. */
    synchronized boolean tryTake(GuardedAction action, long nowNs) {
        RateLimit limit = limits.of(action);
        int index = action.bucketIndex;
        if (!limit.hasToken(fullAtNs[index], nowNs)) {
            return false;
        }
        fullAtNs[index] = limit.fullAtAfter(fullAtNs[index], 1, nowNs);
        return true;
    }

    /**
     * Charges traffic that was already received, and returns how many nanoseconds the client must wait before
     * continuing.
     */
    synchronized long charge(GuardedAction action, long amount, long nowNs) {
        RateLimit limit = limits.of(action);
        int index = action.bucketIndex;
        fullAtNs[index] = limit.fullAtAfter(fullAtNs[index], amount, nowNs);
        return limit.debtNs(fullAtNs[index], nowNs);
    }

    /**
     * Returns 1 while any bucket is not full. Otherwise returns 0, because evicting the entry would then give the
     * client no extra tokens.
     */
    @Override
    public synchronized long priority(long nowNs, long nowMillis) {
        for (long fullAt : fullAtNs) {
            if (fullAt - nowNs > 0) {
                return 1;
            }
        }
        return 0;
    }

    @Override
    public int bytes() {
        return BYTES;
    }
}
