package io.otedama.pool.backup;

import io.otedama.spi.PoolClock;
import java.time.Duration;

/** When a recurring task is next due. It is due at first. Thread-safe. */
final class DueTime {
    private final PoolClock clock;
    private volatile long dueNs;

    DueTime(PoolClock clock) {
        this.clock = clock;
        this.dueNs = clock.nanoTime();
    }

    boolean hasCome() {
        return clock.nanoTime() - dueNs >= 0;
    }

    void setNow() {
        setIn(Duration.ZERO);
    }

    void setIn(Duration delay) {
        dueNs = clock.nanoTime() + delay.toNanos();
    }
}
