package io.otedama.internal;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A call on a daemon thread of its own, for code that may never return and ignores interrupts, such as any access to a
 * network mount whose server is down. Whoever repeats such calls must limit how many are alive. Thread-safe.
 */
public final class DetachedCall<T> {
    private final FutureTask<T> result;
    private final Thread thread;

    private DetachedCall(String threadName, Callable<T> task) {
        result = new FutureTask<>(task);
        thread = Threads.of(threadName, result);
    }

    public static <T> DetachedCall<T> start(String threadName, Callable<T> task) {
        DetachedCall<T> call = new DetachedCall<>(threadName, task);
        call.thread.start();
        return call;
    }

    /**
     * Waits for the result in real time, and abandons the call if none arrives.
     *
     * @throws java.util.concurrent.CancellationException if another thread has abandoned it
     */
    public T await(Duration timeout) throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            abandon();
        }
    }

    /** Like {@link #await}, but returns the fallback after a failure, a timeout or an interrupt. */
    public T awaitOr(Duration timeout, T fallback) {
        try {
            return await(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fallback;
        } catch (ExecutionException | TimeoutException e) {
            return fallback;
        }
    }

    /** Releases whoever waits, and interrupts the call unless it has returned. Never blocks. */
    public void abandon() {
        if (result.cancel(false)) {
            // An interrupt closes the thread's file channel, and that waits for the system call that hangs.
            Threads.of(thread.getName() + "-abort", thread::interrupt).start();
        }
    }

    /** Returns whether the call was abandoned and still occupies its thread. */
    public boolean isStuck() {
        return result.isCancelled() && thread.isAlive();
    }
}
