package io.otedama.internal;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Creates named daemon threads and executors, and waits for them to stop. */
public final class Threads {
    private static final long IDLE_S = 10;

    private Threads() {}

    /** A thread that its owner starts. */
    public static Thread of(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Makes threads called {@code prefix-1}, {@code prefix-2}, and so on. */
    public static ThreadFactory named(String prefix) {
        AtomicInteger made = new AtomicInteger();
        return task -> of(prefix + "-" + made.incrementAndGet(), task);
    }

    /** One thread for what is due at a time, or again and again. */
    public static ScheduledExecutorService scheduler(String name) {
        return Timeline.current().scheduler(named(name));
    }

    /** Like {@link #scheduler}, but nobody has to end it: its thread goes when nothing has been due for a second. */
    static ScheduledExecutorService timer(String name) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named(name));
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /**
     * Threads that are made when there is work, and end when there is none for ten seconds.
     *
     * @param most threads at a time
     * @param maxWaiting tasks that wait for one of them; a further one is refused with an exception
     */
    public static ThreadPoolExecutor pool(String name, int most, int maxWaiting) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                most, most, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxWaiting), named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Like {@link #pool}, with one thread that is always there: for what must not wait until a thread is made. */
    public static ThreadPoolExecutor ready(String name, int maxWaiting) {
        ThreadPoolExecutor pool = pool(name, 1, maxWaiting);
        pool.allowCoreThreadTimeOut(false);
        pool.prestartAllCoreThreads();
        return pool;
    }

    /**
     * Takes no more tasks, and waits for those that were taken, but for later rounds of a scheduler.
     *
     * @return false when it took longer, or the caller was interrupted; nothing is broken off
     */
    public static boolean finish(ExecutorService threads, long waitMs) {
        threads.shutdown();
        try {
            return threads.awaitTermination(waitMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Like {@link #finish}, then interrupts what is not done. */
    public static boolean end(ExecutorService threads, long waitMs) {
        boolean finished = finish(threads, waitMs);
        if (!finished) {
            threads.shutdownNow();
        }
        return finished;
    }

    /** Hands a task over; false when the executor has ended, or has no room for it. */
    public static boolean offer(Executor threads, Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** False when the caller was interrupted. */
    public static boolean sleep(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits for the signal to stop; true when it has come, or the caller was interrupted. */
    public static boolean awaitStop(CountDownLatch stop, long time, TimeUnit unit) {
        try {
            return stop.await(time, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Waits for what nobody announces; false when it has not come about in time, or the caller was interrupted. */
    public static boolean poll(BooleanSupplier condition, Duration limit, long pauseNs) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(pauseNs);
        }
        return true;
    }

    /**
     * Waits until a thread has ended.
     *
     * @return false when it took longer, or the caller was interrupted
     */
    public static boolean join(Thread thread, long waitMs) {
        try {
            thread.join(waitMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    /** Returns when a thread has ended, also to a caller that is interrupted meanwhile, and is so afterwards. */
    public static void awaitEnd(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Like {@link #join} for each thread, but a caller that was interrupted before waits too, and is so afterwards. */
    public static void joinAll(Iterable<Thread> threads, long waitMs) {
        boolean interrupted = Thread.interrupted();
        for (Thread thread : threads) {
            join(thread, waitMs);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
