package io.otedama.internal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A replacement for the timer behind {@link CompletableFuture#completeOnTimeout} and similar methods. The JDK's timer
 * thread never ends and pins the class loader of its first user. This one is also shared, but ends when it is idle.
 * Thread-safe.
 */
public final class Timeouts {
    private static final long EXIT_WAIT_MS = 200;

    private static final ScheduledThreadPoolExecutor TIMER = ThreadLabel.NONE.call(Timeouts::newTimer);

    /** The tasks of {@link #after} that have not run. Whoever removes one runs it. */
    private static final Set<DelayedTask> PENDING = ConcurrentHashMap.newKeySet();

    private static volatile @Nullable Thread thread;

    private Timeouts() {}

    private static ScheduledThreadPoolExecutor newTimer() {
        ScheduledThreadPoolExecutor timer = Threads.timer("shared-otedama-timer");
        ThreadFactory threads = timer.getThreadFactory();
        timer.setThreadFactory(task -> {
            Thread created = threads.newThread(task);
            thread = created;
            return created;
        });
        return timer;
    }

    /**
     * Returns a future with the result of {@code future}, or with {@code fallback} after the timeout. {@code future}
     * itself is not modified.
     */
    public static <T extends @Nullable Object> CompletableFuture<T> orElse(
            CompletableFuture<T> future, long millis, @Nullable T fallback) {
        CompletableFuture<T> result = future.copy();
        if (!result.isDone()) {
            Future<?> timeout = TIMER.schedule(() -> result.complete(fallback), millis, TimeUnit.MILLISECONDS);
            var unused = result.whenComplete((value, failure) -> timeout.cancel(false));
        }
        return result;
    }

    /**
     * Returns an executor that runs each task after the given delay. Tasks run on the shared thread and must be short.
     * Those of a pool run early once it has {@linkplain #finish closed}.
     */
    public static Executor after(long millis) {
        return task -> {
            DelayedTask delayed = new DelayedTask(task);
            PENDING.add(delayed);
            delayed.scheduled = TIMER.schedule(delayed::run, millis, TimeUnit.MILLISECONDS);
        };
    }

    /**
     * Runs the delayed tasks of a pool that has closed, and ends the thread unless someone else needs it. They are not
     * cancelled, because some have a log's last lines, or release what several pools share.
     */
    public static synchronized void finish(ThreadLabel pool) {
        for (int pass = 0; pass < 2; pass++) { // A task may schedule its successor.
            for (DelayedTask task : List.copyOf(PENDING)) {
                if (pool.includes(task.label)) {
                    SafeClose.close(task::run);
                }
            }
        }
        Thread idle = thread;
        if (idle != null && TIMER.getQueue().isEmpty()) {
            long keepAliveMs = TIMER.getKeepAliveTime(TimeUnit.MILLISECONDS);
            TIMER.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
            Threads.join(idle, EXIT_WAIT_MS);
            TIMER.setKeepAliveTime(keepAliveMs, TimeUnit.MILLISECONDS);
        }
    }

    private static final class DelayedTask {
        private final ThreadLabel label = ThreadLabel.current();
        private final Runnable task;
        private volatile @Nullable Future<?> scheduled;

        DelayedTask(Runnable task) {
            this.task = task;
        }

        void run() {
            if (PENDING.remove(this)) {
                Future<?> timeout = scheduled;
                if (timeout != null) {
                    timeout.cancel(false);
                }
                label.run(task);
            }
        }
    }
}
