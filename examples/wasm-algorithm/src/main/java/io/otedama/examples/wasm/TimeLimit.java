package io.otedama.examples.wasm;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts a hash that uses more than a second of CPU time. It ignores wall-clock time, so that a busy host does not
 * cause rejected shares. There is one instance per hasher, and one background thread watches them all.
 */
final class TimeLimit {
    private static final long MAX_NS = 1_000_000_000L;
    private static final long POLL_INTERVAL_MS = 100;
    private static final long NOT_OBSERVED = -1;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<WeakReference<TimeLimit>> INSTANCES = new CopyOnWriteArrayList<>();

    static {
        Thread watch = new Thread(TimeLimit::watch, "otedama-wasm-time");
        watch.setDaemon(true);
        watch.start();
    }

    private @Nullable Thread hashingThread;
    private long sinceNs; // The hashing thread's CPU time when the watchdog first saw this hash.
    private boolean interrupted;

    TimeLimit() {
        INSTANCES.add(new WeakReference<>(this));
    }

    private static void watch() {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL_MS);
                INSTANCES.removeIf(reference -> reference.get() == null);
                for (WeakReference<TimeLimit> reference : INSTANCES) {
                    TimeLimit limit = reference.get();
                    if (limit != null) {
                        limit.check();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // Not expected: nothing interrupts the watchdog.
        }
    }

    private synchronized void check() {
        Thread thread = hashingThread;
        if (thread == null) {
            return;
        }
        long nowNs = THREADS.getThreadCpuTime(thread.getId());
        if (sinceNs == NOT_OBSERVED) {
            sinceNs = nowNs;
        } else if (nowNs - sinceNs > MAX_NS) {
            interrupted = true;
            thread.interrupt();
        }
    }

    synchronized void start() {
        hashingThread = Thread.currentThread();
        sinceNs = NOT_OBSERVED;
    }

    /** Stops timing the current hash and returns whether it timed out. Clears the interrupt that the timeout caused. */
    synchronized boolean stop() {
        boolean timedOut = interrupted;
        hashingThread = null;
        interrupted = false;
        if (timedOut) {
            Thread.interrupted(); // Clears the interrupt flag.
        }
        return timedOut;
    }
}
