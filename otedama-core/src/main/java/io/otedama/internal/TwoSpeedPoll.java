package io.otedama.internal;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A periodic check that runs often only while something is going on, so that a pool at rest can sleep. It ends with its
 * scheduler, which must have one thread. Thread-safe.
 */
public final class TwoSpeedPoll {
    private final ScheduledExecutorService scheduler;
    private final long fastMs;
    private final BooleanSupplier check;
    private final AtomicBoolean isPollQueued = new AtomicBoolean();
    private final AtomicBoolean isSpeedUpQueued = new AtomicBoolean();

    /** Confined to the scheduler. */
    private @Nullable Future<?> fastPolls;

    /** @param check returns whether the next check should follow after the fast interval; must not throw */
    public TwoSpeedPoll(ScheduledExecutorService scheduler, Duration fast, BooleanSupplier check) {
        this.scheduler = scheduler;
        this.fastMs = fast.toMillis();
        this.check = check;
    }

    /** Checks at least at this interval from now on. */
    public void start(Duration slow) {
        var unused = repeat(this::pollSlowly, slow.toMillis());
    }

    /** Checks as soon as possible. */
    public void pollNow() {
        enqueue(isPollQueued, this::poll);
    }

    /** Changes to the fast interval, so that the next check follows within it. */
    public void pollSoon() {
        enqueue(isSpeedUpQueued, this::speedUp);
    }

    private void enqueue(AtomicBoolean isQueued, Runnable task) {
        if (isQueued.getAndSet(true)) {
            return;
        }
        try {
            Threads.offer(scheduler, () -> {
                isQueued.set(false);
                task.run();
            });
        } catch (OutOfMemoryError e) {
            isQueued.set(false); // The next slow check makes up for this one.
        }
    }

    private void pollSlowly() {
        if (fastPolls == null) {
            poll();
        }
    }

    private void poll() {
        if (scheduler.isShutdown()) {
            return; // A shutdown cancels the periodic tasks, but still runs a queued one.
        }
        if (check.getAsBoolean()) {
            speedUp();
        } else if (fastPolls != null) {
            fastPolls.cancel(false);
            fastPolls = null;
        }
    }

    private void speedUp() {
        if (fastPolls != null) {
            return;
        }
        try {
            fastPolls = repeat(this::poll, fastMs);
        } catch (OutOfMemoryError ignored) {
            // The slow checks continue, and the next one tries again.
        }
    }

    /** Returns null if the scheduler has been shut down. */
    private @Nullable Future<?> repeat(Runnable task, long intervalMs) {
        try {
            return scheduler.scheduleWithFixedDelay(task, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return null;
        }
    }
}
