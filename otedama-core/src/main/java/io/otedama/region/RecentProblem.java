package io.otedama.region;

import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A problem that counts as present until it has not recurred for a minute, and is logged once a minute. Thread-safe. */
final class RecentProblem {
    private static final Log LOG = Log.of(RecentProblem.class);
    private static final long LASTS_NS = TimeUnit.MINUTES.toNanos(1);

    private final PoolClock clock;
    private @Nullable String detail;
    private long seenNs;
    private long loggedNs;

    RecentProblem(PoolClock clock) {
        this.clock = clock;
    }

    synchronized void report(String latest) {
        seenNs = clock.nanoTime();
        if (detail == null || seenNs - loggedNs >= LASTS_NS) {
            loggedNs = seenNs;
            LOG.warn("Regional servers: {}", latest);
        }
        detail = latest;
    }

    synchronized Optional<String> detail() {
        return Optional.ofNullable(detail).filter(text -> clock.nanoTime() - seenNs < LASTS_NS);
    }
}
