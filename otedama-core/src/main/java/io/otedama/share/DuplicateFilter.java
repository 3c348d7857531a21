package io.otedama.share;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Detects duplicate shares by their header hash. It keeps one set per previous block, for the last
 * {@value #BLOCKS_KEPT} chain tips, because a reorganisation can return to an earlier tip. Hashes are never evicted: a
 * full set rejects further shares. Confined to the pipeline thread.
 *
 * <p>The sets of old tips are cleared and reused, so nothing is allocated in steady state.
 */
@Internal
public final class DuplicateFilter {
    /** Previous blocks whose shares are remembered. */
    public static final int BLOCKS_KEPT = 4;

    /** Two kilobytes: as many shares as a set holds clear it many times over. */
    private static final int CLEARED_SLOTS = 256;

    /** An entry takes 8 bytes, in a table that may be only a third full. */
    private static final int MAX_ENTRY_BYTES = 24;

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

    /** Returns whether shares on this previous block are remembered. */
    public boolean keeps(Hash256 previousBlock) {
        return find(previousBlock) >= 0;
    }

    /** Adds a header hash (32 bytes, internal order) of a share on that previous block. */
    public Result add(Hash256 previousBlock, byte[] headerHash) {
        int i = find(previousBlock);
        if (i < 0) {
            return Result.BLOCK_FORGOTTEN;
        }
        spare.clearSome(CLEARED_SLOTS);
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

    /** The result of {@link #add}. */
    public enum Result {
        NEW,
        DUPLICATE,
        /** The set has reached its named limit. */
        FULL,
        /** The previous block is older than those kept. */
        BLOCK_FORGOTTEN
    }
}
