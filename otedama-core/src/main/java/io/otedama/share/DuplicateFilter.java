package io.otedama.share;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Has this header hash been credited before? One set per previous block, the {@value #BLOCKS_KEPT} that were current last
 * are kept because tips go A, B and back to A. Nothing is ever evicted from a set: a full one refuses. One thread (the
 * pipeline's).
 *
 * <p>Sets that fall out are emptied and used again, so that in steady state nothing is allocated.
 */
@Internal
public final class DuplicateFilter {
    /** Previous blocks whose shares are remembered. */
    public static final int BLOCKS_KEPT = 4;

    /** Two kilobytes: as many shares as a set holds clear it many times over. */
    private static final int CLEARED_WORDS = 256;

    /** Of 16 bytes an entry, in a table that may be a third full. */
    private static final int MAX_ENTRY_BYTES = 48;

    private final int initialCapacity;

    // most recently current first; a block that is current again moves to the front and is the last to be forgotten
    private final @Nullable Hash256[] blocks = new Hash256[BLOCKS_KEPT];
    private final HashSegments[] sets = new HashSegments[BLOCKS_KEPT];

    /** For the next block; cleared a little with every share, so that no block has to wait for it. */
    private HashSegments spare;

    /**
     * @param initialCapacity shares per previous block that need no growth
     * @param maxCapacity shares per previous block; one more is refused
     */
    public DuplicateFilter(int initialCapacity, int maxCapacity) {
        this.initialCapacity = initialCapacity;
        Arrays.setAll(sets, i -> new HashSegments(maxCapacity));
        spare = new HashSegments(maxCapacity);
    }

    /**
     * Takes the memory of all sets now. Else each of the first five blocks takes that of one, and every share waits meanwhile: a tenth of a
     * second for a set of four million. Call it before any share comes.
     *
     * @param mostBytes sets that might need more than this together are left as they are
     */
    public void reserve(long mostBytes) {
        if ((BLOCKS_KEPT + 1L) * initialCapacity * MAX_ENTRY_BYTES > mostBytes) {
            return;
        }
        for (int i = 0; i < BLOCKS_KEPT; i++) {
            if (blocks[i] == null) {
                sets[i].reset(initialCapacity);
            }
        }
        spare.reset(initialCapacity);
    }

    /** There is work on this previous block from now on; a known one keeps its set. */
    public void onPreviousBlock(Hash256 previousBlock) {
        int known = find(previousBlock);
        if (known == 0) {
            return;
        }
        int from = known > 0 ? known : BLOCKS_KEPT - 1;
        HashSegments set = sets[from];
        if (known < 0) {
            HashSegments forgotten = set;
            set = spare;
            set.reset(initialCapacity);
            spare = forgotten;
        }
        System.arraycopy(blocks, 0, blocks, 1, from);
        System.arraycopy(sets, 0, sets, 1, from);
        blocks[0] = previousBlock;
        sets[0] = set;
    }

    /** Adds a header hash (32 bytes, internal order) of a share on that previous block. */
    public Result add(Hash256 previousBlock, byte[] headerHash) {
        int i = find(previousBlock);
        if (i < 0) {
            return Result.BLOCK_FORGOTTEN;
        }
        spare.clearSome(CLEARED_WORDS);
        return sets[i].add(headerHash);
    }

    /** Takes back a hash that could not be recorded. */
    public void remove(Hash256 previousBlock, byte[] headerHash) {
        int i = find(previousBlock);
        if (i >= 0) {
            sets[i].remove(headerHash);
        }
    }

    private int find(Hash256 previousBlock) {
        for (int i = 0; i < BLOCKS_KEPT; i++) {
            if (previousBlock.equals(blocks[i])) {
                return i;
            }
        }
        return -1;
    }

    /** What {@link #add} found. */
    public enum Result {
        NEW,
        DUPLICATE,
        /** The set has reached its named limit. */
        FULL,
        /** The previous block is older than those kept. */
        BLOCK_FORGOTTEN
    }

    /**
     * One set of header hashes in {@value #SEGMENTS} parts that grow one after the other: to hash millions of entries anew at once
     * would keep every miner waiting for a quarter of a second. An entry's part follows from its hash.
     */
    static final class HashSegments {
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

    /**
     * A set of header hashes, by their first 128 bits in internal order: the low end, which is random even where proof of work
     * makes the high end zero. A collision would refuse one honest share in 2^100; crediting twice is impossible. Open
     * addressing with linear probing, two words a slot, at most three quarters full. The pair (0, 0) marks an empty slot; a
     * hash with these bits is stored as (0, 1).
     */
    private static final class HashSet128 {
        private static final int MIN_SLOTS = 16;

        private long[] words = new long[2 * MIN_SLOTS];
        private int mask = MIN_SLOTS - 1;
        private int size;

        /** Words that {@link #clearSome} has cleared since the set was given up. */
        private int cleared;

        /** Empties it; keeps the memory, grows it when it is less than asked for. */
        void reset(int capacity) {
            int slots = Math.max(slotsFor(capacity), mask + 1);
            if (slots > mask + 1) {
                words = new long[2 * slots];
                mask = slots - 1;
            } else {
                clearSome(words.length);
            }
            size = 0;
            cleared = 0;
        }

        /**
         * Clears some of what nobody needs any more; {@link #reset} does the rest. Nothing else may be called in between.
         *
         * @return true when all is cleared
         */
        boolean clearSome(int atMostWords) {
            int to = cleared + Math.min(atMostWords, words.length - cleared);
            Arrays.fill(words, cleared, to, 0);
            cleared = to;
            return cleared == words.length;
        }

        Result add(byte[] hash, boolean hasRoom) {
            long a = (long) LittleEndian.LONGS.get(hash, 0);
            long b = second(a, (long) LittleEndian.LONGS.get(hash, 8));
            int i = slot(a, b);
            if (words[2 * i] == a && words[2 * i + 1] == b) {
                return Result.DUPLICATE;
            }
            if (!hasRoom) {
                return Result.FULL;
            }
            if ((size + 1) * 4L > (mask + 1) * 3L) {
                grow();
                i = slot(a, b);
            }
            words[2 * i] = a;
            words[2 * i + 1] = b;
            size++;
            return Result.NEW;
        }

        /** Backward-shift deletion: later members of the probe run move up, so that no search ends too early. False when it was not there. */
        boolean remove(byte[] hash) {
            long a = (long) LittleEndian.LONGS.get(hash, 0);
            long b = second(a, (long) LittleEndian.LONGS.get(hash, 8));
            int hole = slot(a, b);
            if (isEmpty(hole)) {
                return false;
            }
            for (int i = (hole + 1) & mask; !isEmpty(i); i = (i + 1) & mask) {
                int home = home(words[2 * i], words[2 * i + 1]);
                if (((i - home) & mask) >= ((i - hole) & mask)) {
                    words[2 * hole] = words[2 * i];
                    words[2 * hole + 1] = words[2 * i + 1];
                    hole = i;
                }
            }
            words[2 * hole] = 0;
            words[2 * hole + 1] = 0;
            size--;
            return true;
        }

        private void grow() {
            long[] old = words;
            words = new long[old.length * 2];
            mask = words.length / 2 - 1;
            for (int i = 0; i < old.length; i += 2) {
                if (old[i] != 0 || old[i + 1] != 0) {
                    int to = slot(old[i], old[i + 1]);
                    words[2 * to] = old[i];
                    words[2 * to + 1] = old[i + 1];
                }
            }
        }

        /** Where the pair is, or the empty slot where it belongs. */
        private int slot(long a, long b) {
            int i = home(a, b);
            while (!isEmpty(i) && (words[2 * i] != a || words[2 * i + 1] != b)) {
                i = (i + 1) & mask;
            }
            return i;
        }

        private int home(long a, long b) {
            long mixed = (a ^ b) * 0x9e3779b97f4a7c15L;
            return (int) (mixed >>> 32) & mask;
        }

        private boolean isEmpty(int i) {
            return words[2 * i] == 0 && words[2 * i + 1] == 0;
        }

        private static long second(long a, long b) {
            return a == 0 && b == 0 ? 1 : b;
        }

        private static int slotsFor(int capacity) {
            int slots = MIN_SLOTS;
            while (slots * 3L < capacity * 4L + 4) {
                slots *= 2;
            }
            return slots;
        }
    }
}
