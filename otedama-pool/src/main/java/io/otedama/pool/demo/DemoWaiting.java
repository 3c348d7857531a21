package io.otedama.pool.demo;

import io.otedama.internal.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Polls for a condition that has no event to wait on. */
public final class DemoWaiting {
    // Evaluating a condition may take a millisecond or two.
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private DemoWaiting() {}

    /**
     * Waits until the condition holds, the time limit expires or the thread is interrupted. Returns true only in the
     * first case.
     */
    public static boolean await(Duration timeout, BooleanSupplier condition) {
        return Threads.poll(condition, timeout, POLL_INTERVAL_NS);
    }
}
