package io.otedama.simulation.time;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** The pool's periodic tasks. Each runs on its own scheduler's thread, but only when {@link #runDue} is called. */
final class PeriodicTasks {
    private static final long NEVER_NS = Long.MAX_VALUE / 4;
    private static final long SHUTDOWN_CHECK_MS = 20;

    private final LongSupplier nanoTime;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final Map<ScheduledExecutorService, String> threadNames = new ConcurrentHashMap<>();

    PeriodicTasks(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    ScheduledExecutorService newScheduler(ThreadFactory threads) {
        String threadName = threads.newThread(() -> {}).getName();
        ScheduledExecutorService scheduler = new ScheduledThreadPoolExecutor(1, threads) {
            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable body, long first, long delay, TimeUnit unit) {
                ScheduledFuture<?> handle =
                        super.scheduleWithFixedDelay(body, first == 0 ? 0 : NEVER_NS, NEVER_NS, TimeUnit.NANOSECONDS);
                tasks.add(new Task(this, threadName, handle, body, unit.toNanos(first), unit.toNanos(delay)));
                return handle;
            }

            @Override
            public ScheduledFuture<?> scheduleAtFixedRate(Runnable body, long first, long period, TimeUnit unit) {
                return scheduleWithFixedDelay(body, first, period, unit);
            }
        };
        threadNames.put(scheduler, threadName);
        return scheduler;
    }

    /** Runs each task that is due once, in the order in which the pool scheduled them. */
    void runDue() {
        tasks.removeIf(task -> task.handle.isDone() || task.scheduler.isShutdown());
        threadNames.keySet().removeIf(ScheduledExecutorService::isShutdown);
        tasks.forEach(Task::runIfDue);
    }

    /** See {@link SimulatedTime#runTasks}. */
    void runDue(String threadName) {
        tasks.stream().filter(task -> task.threadName.startsWith(threadName)).forEach(Task::runIfDue);
    }

    /** See {@link SimulatedTime#awaitQueuedTasks}. */
    void awaitQueued(String threadName) {
        threadNames.forEach((scheduler, name) -> {
            if (name.startsWith(threadName)) {
                new Task(scheduler, name, new CompletableFuture<>(), () -> {}, 0, 0).runIfDue();
            }
        });
    }

    private final class Task {
        private final ScheduledExecutorService scheduler;
        private final Future<?> handle;
        private final Runnable body;
        private final long delayNs;
        private final String threadName;
        private long dueNs;

        Task(
                ScheduledExecutorService scheduler,
                String threadName,
                Future<?> handle,
                Runnable body,
                long firstNs,
                long delayNs) {
            this.scheduler = scheduler;
            this.threadName = threadName;
            this.handle = handle;
            this.body = body;
            this.delayNs = delayNs;
            this.dueNs = nanoTime.getAsLong() + firstNs;
        }

        void runIfDue() {
            if (nanoTime.getAsLong() - dueNs < 0) {
                return;
            }
            run(this::runUnlessEnded);
            dueNs = nanoTime.getAsLong() + delayNs;
        }

        /** A scheduler still runs a submitted task after its shutdown, but never a periodic one. */
        private void runUnlessEnded() {
            if (!scheduler.isShutdown() && !handle.isCancelled()) {
                body.run();
            }
        }

        void run(Runnable action) {
            try {
                await(scheduler.submit(action));
            } catch (ExecutionException e) {
                throw new AssertionError("a periodic task failed, and would never run again: " + e.getCause(), e);
            } catch (RejectedExecutionException | CancellationException e) {
                handle.cancel(false); // its component has been closed
            } catch (InterruptedException e) {
                throw new AssertionError("the simulation was interrupted", e);
            }
        }

        /** A scheduler that is shut down meanwhile may drop the run without completing it. */
        private void await(Future<?> run) throws InterruptedException, ExecutionException {
            long endNs = System.nanoTime() + SimulatedTime.PATIENCE.toNanos();
            while (!scheduler.isShutdown()) {
                try {
                    run.get(SHUTDOWN_CHECK_MS, TimeUnit.MILLISECONDS);
                    return;
                } catch (TimeoutException e) {
                    SimulatedTime.failAfter(endNs, "the periodic task " + body + " did not finish");
                }
            }
        }
    }
}
