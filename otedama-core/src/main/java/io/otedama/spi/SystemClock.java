package io.otedama.spi;

import io.otedama.internal.Timeline;

/** The {@link PoolClock} backed by the system's clocks. */
enum SystemClock implements PoolClock {
    INSTANCE;

    @Override
    public long nanoTime() {
        return Timeline.current().nanoTime();
    }

    @Override
    public long epochMillis() {
        return Timeline.current().epochMillis();
    }
}
