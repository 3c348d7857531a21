package io.otedama.internal;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The bytes that an evicting table may hold: a fixed part of one lease, so that no table can displace another. A quarter of the
 * part is granted even if the lease cannot grow, so that the table always works. Thread-safe.
 */
public final class Quota {
    /** The lease changes in steps, because each change takes the budget's lock. */
    private static final long STEP_BYTES = 4_096;

    private final Total total;
    private final long maxBytes;
    private long bytes; // Guarded by total.

    private static final class Total {
        final LongPredicate resize;
        final LongConsumer force;
        long bytes;
        long leasedBytes;

        /** Whether the lease was last forced to grow. Room in it is then only for forced entries. */
        boolean isOverdrawn;

        Total(LongPredicate resize, LongConsumer force) {
            this.resize = resize;
            this.force = force;
        }

        boolean add(long moreBytes, boolean isForced) {
            if (bytes + moreBytes > leasedBytes || (isOverdrawn && !isForced)) {
                long grown = leasedBytes + STEP_BYTES * (1 + moreBytes / STEP_BYTES);
                boolean isGranted = resize.test(grown);
                if (!isGranted) {
                    if (!isForced) {
                        return false;
                    }
                    force.accept(grown);
                }
                isOverdrawn = !isGranted;
                leasedBytes = grown;
            }
            bytes += moreBytes;
            return true;
        }

        void remove(long fewerBytes) {
            bytes -= fewerBytes;
            if (bytes + 2 * STEP_BYTES < leasedBytes) {
                leasedBytes -= STEP_BYTES;
                force.accept(leasedBytes);
            }
        }
    }

    /**
     * @param resize sets the size of the lease, and returns false if there is no room
     * @param force sets it regardless
     */
    public Quota(long maxBytes, LongPredicate resize, LongConsumer force) {
        this(new Total(resize, force), maxBytes);
    }

    private Quota(Total total, long maxBytes) {
        this.total = total;
        this.maxBytes = maxBytes;
    }

    /** Returns a quota that no budget counts. */
    public static Quota unlimited() {
        return new Quota(Long.MAX_VALUE, bytes -> true, bytes -> {});
    }

    /** Returns a fraction of this quota. Use either a quota or its parts. */
    public Quota part(int numerator, int denominator) {
        return new Quota(total, maxBytes / denominator * numerator);
    }

    /**
     * Charges a new entry, after evicting as many others as it needs room for. A table's only entry always fits.
     *
     * @param evictOne evicts an entry and {@linkplain #remove removes} its bytes; returns false if there is none
     */
    public void add(long entryBytes, BooleanSupplier evictOne) {
        boolean isLast = false;
        while (!tryAdd(entryBytes, isLast)) {
            isLast = !evictOne.getAsBoolean();
        }
    }

    private boolean tryAdd(long entryBytes, boolean isLast) {
        synchronized (total) {
            long wanted = bytes + entryBytes;
            boolean isForced = isLast || wanted <= maxBytes / 4;
            boolean fits = (isForced || wanted <= maxBytes) && total.add(entryBytes, isForced);
            if (fits) {
                bytes = wanted;
            }
            return fits;
        }
    }

    /** Returns the bytes of an entry that has left the table. */
    public void remove(long entryBytes) {
        synchronized (total) {
            total.remove(entryBytes);
            bytes -= entryBytes;
        }
    }
}
