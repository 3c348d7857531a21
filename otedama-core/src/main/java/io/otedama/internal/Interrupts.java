package io.otedama.internal;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Defers a thread's interrupt until the change that it is making has ended. An interrupt cannot withdraw a record that is on
 * its way to the journal, so a caller that stopped waiting would report a failure for a change that takes effect.
 */
public final class Interrupts {
    /** Set during {@link #defer}; its value is whether an interrupt has arrived. */
    private static final ThreadLocal<@Nullable AtomicBoolean> DEFERRED = new ThreadLocal<>();

    private Interrupts() {}

    /** Runs work in which {@link #get} waits despite an interrupt, and restores the interrupt status afterwards. */
    public static <T extends @Nullable Object> T defer(Supplier<T> work) {
        AtomicBoolean outer = DEFERRED.get();
        AtomicBoolean arrived = outer == null ? new AtomicBoolean() : outer;
        if (Thread.interrupted()) {
            arrived.set(true);
        }
        DEFERRED.set(arrived);
        try {
            return work.get();
        } finally {
            if (outer == null) {
                DEFERRED.remove();
                if (arrived.get()) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /**
     * Like {@link Future#get(long, TimeUnit)}.
     *
     * @throws InterruptedException only outside {@link #defer}
     */
    public static <T extends @Nullable Object> T get(Future<T> future, long timeoutMillis)
            throws InterruptedException, ExecutionException, TimeoutException {
        long startNs = System.nanoTime();
        long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        for (long waitedNs = 0; ; waitedNs = System.nanoTime() - startNs) {
            try {
                return future.get(timeoutNs - waitedNs, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                AtomicBoolean arrived = DEFERRED.get();
                if (arrived == null) {
                    throw e;
                }
                arrived.set(true);
            }
        }
    }
}
