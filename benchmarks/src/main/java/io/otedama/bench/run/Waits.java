package io.otedama.bench.run;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waiting helpers for the measuring thread. */
public final class Waits {
    private static final long POLL_INTERVAL_NS = 2_000_000;

    private Waits() {}

    /**
     * Sleeps until a deadline.
     *
     * @param deadlineNs a {@code System.nanoTime()} value
     */
    public static void untilNs(long deadlineNs) {
        long remainingNs = deadlineNs - System.nanoTime();
        while (remainingNs > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(remainingNs);
            remainingNs = deadlineNs - System.nanoTime();
        }
    }

    public static void millis(long millis) {
        untilNs(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /**
     * Like {@link #await}, but fails the measurement on a timeout.
     *
     * @param failure the error message for a timeout
     */
    public static void require(BooleanSupplier condition, long seconds, String failure) {
        if (!await(condition, seconds)) {
            throw new IllegalStateException(failure + " after " + seconds + " s");
        }
    }

    /** Polls a condition until it is true. Returns false on a timeout. */
    public static boolean await(BooleanSupplier condition, long seconds) {
        return Threads.poll(condition, Duration.ofSeconds(seconds), POLL_INTERVAL_NS);
    }
}
