package io.otedama.metrics;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A seqlock base class for values with one writer and any number of readers. The writer never waits, and a reader
 * retries if it overlapped a write. Allocates nothing.
 */
abstract class SeqLocked {
    private static final VarHandle VERSION = version();
    private static final double TWO_64 = 0x1p64;

    /** Odd while the writer writes, without a fence of its own. */
    private volatile long version;

    private static VarHandle version() {
        try {
            return MethodHandles.lookup().findVarHandle(SeqLocked.class, "version", long.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the seqlock's version field is not accessible", e);
        }
    }

    /** @return what {@link #endWrite} needs */
    final long beginWrite() {
        long odd = (long) VERSION.getOpaque(this) + 1;
        VERSION.setOpaque(this, odd);
        VarHandle.storeStoreFence();
        return odd;
    }

    final void endWrite(long odd) {
        VERSION.setRelease(this, odd + 1);
    }

    /** @return what {@link #endRead} needs */
    final long beginRead() {
        return version;
    }

    /** False when what was read since {@link #beginRead} may not belong together. */
    final boolean endRead(long before) {
        VarHandle.acquireFence();
        return (before & 1) == 0 && before == version;
    }

    /** An unsigned number of 128 bits, such as work. */
    static double number(long hi, long lo) {
        return unsigned(hi) * TWO_64 + unsigned(lo);
    }

    private static double unsigned(long value) {
        return value >= 0 ? value : value + TWO_64;
    }
}
