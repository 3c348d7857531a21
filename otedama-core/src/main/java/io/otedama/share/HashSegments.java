package io.otedama.share;

import io.otedama.internal.LittleEndian;
import io.otedama.share.DuplicateFilter.Result;
import java.util.Arrays;

/**
 * A set of header hashes, split into {@value #SEGMENTS} segments that grow separately: rehashing millions of entries
 * at once would stall every miner for a quarter of a second. An entry's hash selects its segment.
 */
final class HashSegments {
    static final int SEGMENTS = 64;

    private static final int SEGMENT_SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(SEGMENTS);
    private static final long MIXER = 0xd6e8feb86659fd93L;

    private final HashSet128[] segments = new HashSet128[SEGMENTS];
    private final int maxCapacity;
    private int size;
    private int clearing;

    HashSegments(int maxCapacity) {
        this.maxCapacity = maxCapacity;
        Arrays.setAll(segments, i -> new HashSet128());
    }

    /** Empties it; keeps the memory, grows it when it is less than asked for. */
    void reset(int capacity) {
        for (HashSet128 segment : segments) {
            segment.reset(share(capacity));
        }
        size = 0;
        clearing = 0;
    }

    /** Clears some of what nobody needs any more; {@link #reset} does the rest. Nothing else may be called in between. */
    void clearSome(int atMostWords) {
        if (clearing < SEGMENTS && segments[clearing].clearSome(atMostWords)) {
            clearing++;
        }
    }

    /** An eighth more than the mean: what falls into one part varies by far less. */
    private static int share(int capacity) {
        int mean = capacity / SEGMENTS;
        return capacity == 0 ? 0 : mean + mean / 8 + 1;
    }

    Result add(byte[] hash) {
        Result result = segmentOf(hash).add(hash, size < maxCapacity);
        if (result == Result.NEW) {
            size++;
        }
        return result;
    }

    void remove(byte[] hash) {
        if (segmentOf(hash).remove(hash)) {
            size--;
        }
    }

    int size() {
        return size;
    }

    private HashSet128 segmentOf(byte[] hash) {
        long mixed = ((long) LittleEndian.LONGS.get(hash, 0) ^ (long) LittleEndian.LONGS.get(hash, 8)) * MIXER;
        return segments[(int) (mixed >>> SEGMENT_SHIFT)];
    }
}
