package io.otedama.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A replacement for the timer behind {@link CompletableFuture#completeOnTimeout} and similar methods. The JDK's timer
 * thread never ends and pins the class loader of its first user. This one is also shared, but ends when it is idle.
 * Thread-safe.
 */
public final class Timeouts {
    private static final ScheduledExecutorService TIMER =
            ThreadLabel.NONE.call(() -> Threads.timer("shared-otedama-timer"));

    private Timeouts() {}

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
     */
    public static Executor after(long millis) {
        return task -> {
            var unused = TIMER.schedule(task, millis, TimeUnit.MILLISECONDS);
        };
    }
}
