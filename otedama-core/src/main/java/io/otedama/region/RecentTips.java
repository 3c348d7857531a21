package io.otedama.region;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.spi.PoolClock;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The main pool's chain tip, and those that it has just replaced and that a message in transit may name. Thread-safe. */
public final class RecentTips {
    private static final int MAX_TIPS = 64;
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(5);

    /** About what a block needs to reach a well-connected node on another continent. */
    private static final long PROPAGATION_MS = 1_000;

    private final PoolClock clock;
    private final Map<Hash256, Long> replacedNs = RecentMap.byAge(MAX_TIPS);
    private Hash256 current = Hash256.ZERO;

    public RecentTips(PoolClock clock) {
        this.clock = clock;
    }

    public synchronized void onTip(Hash256 tip) {
        replacedNs.put(current, clock.nanoTime());
        current = tip;
    }

    /** Returns whether this tip had been replaced, and its successor had had time to spread, when a message was sent. */
    synchronized boolean wasReplaced(Hash256 tip, long sentMillis) {
        Long replaced = replacedNs.get(tip);
        long transitMs = Math.max(0, clock.epochMillis() - sentMillis);
        return replaced != null
                && !tip.equals(current)
                && TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - replaced) - transitMs > PROPAGATION_MS;
    }

    synchronized boolean contains(Hash256 tip) {
        Long replaced = replacedNs.get(tip);
        return tip.equals(current) || (replaced != null && clock.nanoTime() - replaced <= GRACE_NS);
    }
}
