package io.otedama.spi;

/** The {@link PoolClock} backed by the system's clocks. */
enum SystemClock implements PoolClock {
    INSTANCE;

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long epochMillis() {
        return System.currentTimeMillis();
    }
}
