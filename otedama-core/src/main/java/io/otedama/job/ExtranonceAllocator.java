package io.otedama.job;

import io.otedama.annotation.Internal;
import org.agrona.collections.LongArrayQueue;

/**
 * Assigns each connection an extranonce1 that is unique among live connections. A released value is not reused until
 * the chain tip changes, since two miners could otherwise repeat the same work on a live job. Thread-safe.
 */
@Internal
public final class ExtranonceAllocator {
    /** Returned when no value is free; the caller must reject the connection. */
    public static final long EXHAUSTED = -1;

    private final long base;
    private final long end;
    private long next;
    // Pairs of the generation at release and the counter, oldest first.
    private final LongArrayQueue released = new LongArrayQueue(Long.MIN_VALUE);

    public ExtranonceAllocator(ExtranonceLayout layout) {
        this.base = layout.firstValue();
        this.end = 1L << layout.counterBits();
    }

    /**
     * Allocates a value.
     *
     * @param generation the job table's current generation
     * @return the complete extranonce1 as a number, or {@link #EXHAUSTED}
     */
    public synchronized long allocate(long generation) {
        if (!released.isEmpty() && released.peekLong() < generation) {
            released.pollLong();
            return base | released.pollLong();
        }
        return next < end ? base | next++ : EXHAUSTED;
    }

    /** Releases the value of a closed connection. {@code generation} is the job table's current generation. */
    public synchronized void release(long extranonce1, long generation) {
        released.addLong(generation);
        released.addLong(extranonce1 - base);
    }
}
