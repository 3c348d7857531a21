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
    private static final ScheduledExecutorService TIMER = Threads.timer("shared-otedama-timer");

    private Timeouts() {}

    /** The answer, or {@code otherwise} when there is none in time. {@code answer} itself stays as it is. */
    public static <T extends @Nullable Object> CompletableFuture<T> orElse(
            CompletableFuture<T> answer, long millis, @Nullable T otherwise) {
        CompletableFuture<T> first = answer.copy();
        if (!first.isDone()) {
            Future<?> due = TIMER.schedule(() -> first.complete(otherwise), millis, TimeUnit.MILLISECONDS);
            var unused = first.whenComplete((value, failure) -> due.cancel(false));
        }
        return first;
    }

    /** Runs each task so much later, on the shared thread: tasks must be short. */
    public static Executor after(long millis) {
        return task -> {
            var unused = TIMER.schedule(task, millis, TimeUnit.MILLISECONDS);
        };
    }
}
