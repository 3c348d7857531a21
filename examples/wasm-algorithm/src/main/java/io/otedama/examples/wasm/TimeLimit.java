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
    private static final long PAUSE_MS = 100;
    private static final long UNSEEN = -1;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<WeakReference<TimeLimit>> ALL = new CopyOnWriteArrayList<>();

    static {
        Thread watch = new Thread(TimeLimit::watch, "otedama-wasm-time");
        watch.setDaemon(true);
        watch.start();
    }

    private @Nullable Thread working;
    private long sinceNs; // The hashing thread's CPU time when the watchdog first saw this hash.
    private boolean interrupted;

    TimeLimit() {
        ALL.add(new WeakReference<>(this));
    }

    private static void watch() {
        try {
            while (true) {
                Thread.sleep(PAUSE_MS);
                ALL.removeIf(one -> one.get() == null);
                for (WeakReference<TimeLimit> one : ALL) {
                    TimeLimit limit = one.get();
                    if (limit != null) {
                        limit.look();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // Not expected: nothing interrupts the watchdog.
        }
    }

    private synchronized void look() {
        Thread thread = working;
        if (thread == null) {
            return;
        }
        long nowNs = THREADS.getThreadCpuTime(thread.getId());
        if (sinceNs == UNSEEN) {
            sinceNs = nowNs;
        } else if (nowNs - sinceNs > MAX_NS) {
            interrupted = true;
            thread.interrupt();
        }
    }

    synchronized void begin() {
        working = Thread.currentThread();
        sinceNs = UNSEEN;
    }

    /** Stops timing the current hash and returns whether it timed out. Clears the interrupt that the timeout caused. */
    synchronized boolean end() {
        boolean over = interrupted;
        working = null;
        interrupted = false;
        if (over) {
            Thread.interrupted(); // Clears the interrupt flag.
        }
        return over;
    }
}
