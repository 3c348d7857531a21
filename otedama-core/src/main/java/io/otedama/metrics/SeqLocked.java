package io.otedama.metrics;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A seqlock base class for values with one writer and any number of readers. The writer never waits, and a reader
 * retries if it overlapped a write. Allocates nothing.
 */
abstract class SeqLocked {
    private static final VarHandle VERSION = findVersionHandle();

    /** Odd while a write is in progress. The writer updates it without a full fence. */
    private volatile long version;

    private static VarHandle findVersionHandle() {
        try {
            return MethodHandles.lookup().findVarHandle(SeqLocked.class, "version", long.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the seqlock's version field is not accessible", e);
        }
    }

    /**
     * Starts a write.
     *
     * @return the stamp to pass to {@link #endWrite}
     */
    final long beginWrite() {
        long stamp = (long) VERSION.getOpaque(this) + 1;
        VERSION.setOpaque(this, stamp);
        VarHandle.storeStoreFence();
        return stamp;
    }

    final void endWrite(long stamp) {
        VERSION.setRelease(this, stamp + 1);
    }

    /**
     * Starts a read.
     *
     * @return the stamp to pass to {@link #endRead}
     */
    final long beginRead() {
        return version;
    }

    /**
     * Returns false if a write overlapped the read since {@link #beginRead}, so that the values may be inconsistent.
     */
    final boolean endRead(long stamp) {
        VarHandle.acquireFence();
        return (stamp & 1) == 0 && stamp == version;
    }
}
