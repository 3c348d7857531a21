package io.otedama.testkit;

import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that advances only when the test advances it. Thread-safe. */
public final class VirtualClock implements PoolClock {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong startMillis;

    public VirtualClock(long startEpochSeconds) {
        this.startMillis = new AtomicLong(startEpochSeconds * 1000);
    }

    public void advance(Duration duration) {
        nanos.addAndGet(duration.toNanos());
    }

    /** Shifts the wall clock without advancing the monotonic time. */
    public void shiftWallClock(Duration offset) {
        startMillis.addAndGet(offset.toMillis());
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public long epochMillis() {
        return startMillis.get() + nanos.get() / 1_000_000;
    }
}
