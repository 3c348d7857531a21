package io.otedama.error;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Tells a heap that is full for a moment from one that is too small: the second fails each time that the same is tried again, and nothing
 * but a new start with more memory helps. Any thread.
 *
 * @deprecated public for the pool's own modules alone; catch {@link OutOfMemoryError} yourself
 */
@Deprecated(forRemoval = true)
public final class MemoryShortage {
    /** Failures within {@link #WINDOW_NS} that are no accident. */
    static final int MANY = 10;

    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(5);

    private final Deque<Long> failures = new ArrayDeque<>(MANY);

    /** Has seen no failure yet. */
    public MemoryShortage() {}

    /**
     * Counts an error.
     *
     * @param nowNs as {@code System.nanoTime()} gives it
     * @return true when the memory has run out too often for it to pass
     */
    public synchronized boolean isLasting(Throwable error, long nowNs) {
        if (!(error instanceof OutOfMemoryError)) {
            return false;
        }
        if (failures.size() == MANY) {
            failures.remove();
        }
        failures.add(nowNs);
        return failures.size() == MANY && nowNs - failures.element() <= WINDOW_NS;
    }

    /** What there is, and what to do about it. */
    public static String advice() {
        return "Java may use " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB: give it more (java -Xmx512m -jar …)";
    }
}
