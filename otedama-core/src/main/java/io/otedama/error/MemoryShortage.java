package io.otedama.error;

import io.otedama.annotation.Internal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Distinguishes a temporarily full heap from one that is too small, by how often {@link OutOfMemoryError} recurs. The
 * latter needs a restart with more memory. Thread-safe.
 */
@Internal
public final class MemoryShortage {
    /** The number of failures within {@link #WINDOW_NS} that indicates a heap that is too small. */
    static final int FAILURE_THRESHOLD = 10;

    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(5);

    private final Deque<Long> failures = new ArrayDeque<>(FAILURE_THRESHOLD);

    /** Creates a detector with no failures recorded. */
    public MemoryShortage() {}

    /**
     * Counts an error.
     *
     * @param nowNs the current {@code System.nanoTime()}
     * @return true if memory has run out too often for the shortage to be temporary
     */
    public synchronized boolean isLasting(Throwable error, long nowNs) {
        if (!(error instanceof OutOfMemoryError)) {
            return false;
        }
        if (failures.size() == FAILURE_THRESHOLD) {
            failures.remove();
        }
        failures.add(nowNs);
        return failures.size() == FAILURE_THRESHOLD && nowNs - failures.element() <= WINDOW_NS;
    }

    /** Returns a message with the current heap limit and how to raise it. */
    public static String advice() {
        return "Java may use " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB of heap: raise the limit with -Xmx, in jvm.options or on the java command line";
    }
}
