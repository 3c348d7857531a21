package io.otedama.gateway.notify;

import io.otedama.internal.Backoff;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.SplittableRandom;

/** The growing pause after a server has refused all messages. Not thread-safe. */
final class ServerPause {
    static final Duration LONGEST = Duration.ofMinutes(5);

    private final Backoff backoff = new Backoff(Duration.ofSeconds(5), LONGEST, 0, new SplittableRandom());
    private final PoolClock clock;
    private long startNs;
    private long lengthNs;

    ServerPause(PoolClock clock) {
        this.clock = clock;
        this.startNs = clock.nanoTime();
    }

    /** An attempt during the pause does not prolong it, or those who wait for its end might never get a turn. */
    void refused() {
        if (!isOver(LONGEST)) {
            return;
        }
        startNs = clock.nanoTime();
        lengthNs = backoff.failed();
    }

    void accepted() {
        lengthNs = 0;
        backoff.succeeded();
    }

    /** @param atMost how much of the pause applies to the caller */
    boolean isOver(Duration atMost) {
        return clock.nanoTime() - startNs >= Math.min(lengthNs, atMost.toNanos());
    }
}
