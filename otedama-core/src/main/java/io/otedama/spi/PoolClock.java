package io.otedama.spi;

/** The pool's source of time, which tests can replace. Thread-safe. */
public interface PoolClock {
    /** Monotonic nanoseconds with an arbitrary origin; for intervals. */
    long nanoTime();

    /** Wall clock, milliseconds since 1970; for records and header times. */
    long epochMillis();

    static PoolClock system() {
        return SystemClock.INSTANCE;
    }
}
