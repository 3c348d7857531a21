package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Measures the CPU time of one pool among several in a process. Their threads have the same names, but each thread
 * inherits the group of its creator. Threads that have ended are not counted. Thread-safe.
 */
final class ThreadMeter {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final ThreadGroup group = new ThreadGroup("measured");

    /** Runs a task, and counts every thread that it starts, directly or not. */
    <T> T start(Callable<T> task) throws InterruptedException {
        FutureTask<T> result = new FutureTask<>(task);
        new Thread(group, result, "bench-start").start();
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the measured pool did not start: " + e.getCause(), e);
        }
    }

    /** Returns the CPU time so far by thread name, without the threads' numbers and without the mock node. */
    Map<String, Long> nanos() {
        Thread[] threads = new Thread[2 * group.activeCount()];
        Map<String, Long> byName = new TreeMap<>();
        for (Thread thread : Arrays.copyOf(threads, group.enumerate(threads))) {
            if (!thread.getName().startsWith("mock-node")) {
                long nanos = Math.max(0, THREADS.getThreadCpuTime(thread.getId()));
                byName.merge(thread.getName().replaceFirst("[-\\d]+$| \\|.*", ""), nanos, Long::sum);
            }
        }
        return byName;
    }

    /** Returns the CPU time per share since an earlier result of {@link #nanos}, without idle threads. */
    Map<String, Double> microsPerShare(Map<String, Long> before, long shares) {
        Map<String, Double> byName = new TreeMap<>();
        nanos().forEach((name, nanos) ->
                byName.put(name, BenchResult.round((nanos - before.getOrDefault(name, 0L)) / 1e3 / shares)));
        byName.values().removeIf(micros -> micros <= 0);
        return byName;
    }
}
