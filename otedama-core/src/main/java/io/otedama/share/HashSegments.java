package io.otedama.share;

import io.otedama.internal.LittleEndian;
import io.otedama.share.DuplicateFilter.Result;
import java.util.Arrays;

/**
 * A set of header hashes, split into {@value #SEGMENTS} segments that grow separately: rehashing millions of entries
 * at once would stall every miner for a quarter of a second. An entry's hash selects its segment.
 *
 * <p>Only the first 128 bits of a hash in internal byte order are used. These are the low bits, which stay random even
 * when proof of work makes the high bits zero. They are reduced to a 64-bit fingerprint and 6 more bits that select the
 * segment. A duplicate is therefore always detected. A collision would reject an honest share, which happens to one
 * share in 2^46 when a set holds its default maximum of 2^24.
 */
final class HashSegments {
    static final int SEGMENTS = 64;

    private static final int SEGMENT_SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(SEGMENTS);
    private static final long MIXER = 0xd6e8feb86659fd93L;

    private final FingerprintSet[] segments = new FingerprintSet[SEGMENTS];
    private final int maxCapacity;
    private int size;
    private long bytes = bytesFor(0);
    private int nextSegmentToClear;

    HashSegments(int maxCapacity) {
        this.maxCapacity = maxCapacity;
        Arrays.setAll(segments, i -> new FingerprintSet());
    }

    /** Empties the set. It keeps its memory, and grows if that is too little for the given capacity. */
    void reset(int capacity) {
        for (FingerprintSet segment : segments) {
            segment.reset(segmentCapacity(capacity));
        }
        bytes = (long) Long.BYTES
                * Arrays.stream(segments).mapToLong(FingerprintSet::slots).sum();
        size = 0;
        nextSegmentToClear = 0;
    }

    /**
     * Clears part of a set that is no longer needed; {@link #reset} does the rest. No other method may be called in
     * between.
     */
    void clearSome(int maxSlots) {
        if (nextSegmentToClear < SEGMENTS && segments[nextSegmentToClear].clearSome(maxSlots)) {
            nextSegmentToClear++;
        }
    }

    /** Returns the capacity of one segment: an eighth above the mean, which is far more than segment sizes vary. */
    private static int segmentCapacity(int capacity) {
        int mean = capacity / SEGMENTS;
        return capacity == 0 ? 0 : mean + mean / 8 + 1;
    }

    /** Returns the size of a set that was reset for this capacity, and has not grown. */
    static long bytesFor(int capacity) {
        return (long) Long.BYTES * SEGMENTS * FingerprintSet.slotsFor(segmentCapacity(capacity));
    }

    /** Returns how many hashes a set holds before it grows beyond this size. */
    static long capacityOf(long bytes) {
        return bytes / Long.BYTES / 8 * 7; // A segment may exceed the mean by a sixteenth of its slots.
    }

    /** @param maxBytes the size at which segments fill up further instead of doubling */
    Result add(byte[] hash, boolean hasRoom, long maxBytes) {
        FingerprintSet segment = segmentOf(hash);
        int slots = segment.slots();
        Result result = segment.add(fingerprint(hash), hasRoom && size < maxCapacity, maxBytes / Long.BYTES / SEGMENTS);
        if (result == Result.NEW) {
            size++;
            bytes += (long) Long.BYTES * (segment.slots() - slots);
        }
        return result;
    }

    long bytes() {
        return bytes;
    }

    void remove(byte[] hash) {
        if (segmentOf(hash).remove(fingerprint(hash))) {
            size--;
        }
    }

    int size() {
        return size;
    }

    /** Returns the 64-bit fingerprint of a hash. It is never zero, which marks an empty slot. */
    private static long fingerprint(byte[] hash) {
        long folded = (long) LittleEndian.LONGS.get(hash, 0) * MIXER + (long) LittleEndian.LONGS.get(hash, 8);
        return folded == 0 ? Long.MIN_VALUE : folded;
    }

    private FingerprintSet segmentOf(byte[] hash) {
        long mixed = ((long) LittleEndian.LONGS.get(hash, 0) ^ (long) LittleEndian.LONGS.get(hash, 8)) * MIXER;
        return segments[(int) (mixed >>> SEGMENT_SHIFT)];
    }
}
