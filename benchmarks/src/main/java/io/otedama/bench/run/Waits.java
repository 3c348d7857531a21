package io.otedama.bench.run;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waiting helpers for the measuring thread. */
public final class Waits {
    private static final long LOOK_NS = 2_000_000;

    private Waits() {}

    /**
     * Lets time pass.
     *
     * @param deadlineNs {@code System.nanoTime()} at its end
     */
    public static void untilNs(long deadlineNs) {
        long left = deadlineNs - System.nanoTime();
        while (left > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(left);
            left = deadlineNs - System.nanoTime();
        }
    }

    public static void millis(long millis) {
        untilNs(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /**
     * As {@link #await}, of what a measurement cannot do without.
     *
     * @param failure what is so when it has not come about
     */
    public static void require(BooleanSupplier event, long seconds, String failure) {
        if (!await(event, seconds)) {
            throw new IllegalStateException(failure + " after " + seconds + " s");
        }
    }

    /** Waits for something that tells nobody; false when it has not come about in time. */
    public static boolean await(BooleanSupplier event, long seconds) {
        return Threads.poll(event, Duration.ofSeconds(seconds), LOOK_NS);
    }
}
