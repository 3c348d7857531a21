package io.otedama.share;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects duplicate shares by their header hash. It keeps one set per previous block, for the last
 * {@value #BLOCKS_KEPT} chain tips, because a reorganisation can return to an earlier tip. Hashes are never evicted: a
 * full set rejects further shares. Confined to the pipeline thread.
 *
 * <p>The sets of old tips are cleared and reused, so nothing is allocated in steady state. If the sets have grown
 * beyond their {@linkplain #limitGrowth limit}, the oldest tips are forgotten early.
 */
@Internal
public final class DuplicateFilter {
    /** The number of previous blocks whose shares are tracked. */
    public static final int BLOCKS_KEPT = 4;

    /**
     * The number of slots (two kilobytes) of the spare set that are cleared per share. The shares that fill one set are
     * enough to clear it many times over.
     */
    private static final int SLOTS_CLEARED_PER_SHARE = 256;

    /** An entry takes 8 bytes, in a table that may be only a third full. */
    private static final int MAX_ENTRY_BYTES = 24;

    private final int initialCapacity;
    private final int maxCapacity;
    private final long initialBytes;
    private long maxGrowthBytes = Long.MAX_VALUE / 2;
    private LongConsumer onGrowth = bytes -> {};

    // Ordered by most recent use as the tip. A block that becomes the tip again moves to the front and is evicted last.
    private final @Nullable Hash256[] blocks = new Hash256[BLOCKS_KEPT];
    private final HashSegments[] sets = new HashSegments[BLOCKS_KEPT];

    /** How many of the first tips are being mined, by different work sources. */
    private int currentTips = 1;

    /**
     * The set for the next block. It is cleared incrementally with every share, so that a new block does not have to
     * wait for it.
     */
    private HashSegments spare;

    /**
     * Creates an empty filter.
     *
     * @param initialCapacity the number of shares per previous block that fit without growing
     * @param maxCapacity the maximum number of shares per previous block; further shares are rejected
     */
    public DuplicateFilter(int initialCapacity, int maxCapacity) {
        this.initialCapacity = initialCapacity;
        this.maxCapacity = maxCapacity;
        this.initialBytes = HashSegments.bytesFor(initialCapacity);
        Arrays.setAll(sets, i -> new HashSegments(maxCapacity));
        spare = new HashSegments(maxCapacity);
    }

    /**
     * Allocates the memory of all sets now. Otherwise each of the first five blocks allocates one set while all shares
     * wait, which takes a tenth of a second for a set of four million. Call before the first share arrives.
     *
     * @param maxBytes the memory limit; nothing is allocated if the sets together might need more
     */
    public void reserve(long maxBytes) {
        if ((BLOCKS_KEPT + 1L) * initialCapacity * MAX_ENTRY_BYTES > maxBytes) {
            return;
        }
        for (int i = 0; i < BLOCKS_KEPT; i++) {
            if (blocks[i] == null) {
                sets[i].reset(initialCapacity);
            }
        }
        spare.reset(initialCapacity);
    }

    /**
     * Sets the memory that the sets may take beyond their initial capacity. Older sets keep to half of it. The caller keeps the
     * current one to its {@link #capacity}, because a replay must not lose a share.
     *
     * @param listener receives the bytes in use whenever they change
     */
    public void limitGrowth(long maxBytes, LongConsumer listener) {
        maxGrowthBytes = maxBytes;
        onGrowth = listener;
    }

    /** Sets how many of the latest tips are being mined. They divide the memory, and are not forgotten for lack of it. */
    public void setCurrentTips(int count) {
        currentTips = Math.max(1, count);
    }

    /** Returns how many shares on this previous block fit into the memory. That is well above the initial capacity. */
    public long capacity(Hash256 previousBlock) {
        int i = find(previousBlock);
        long bytes = Math.max(maxSetBytes(), i < 0 ? 0 : sets[i].bytes());
        return Math.max(HashSegments.capacityOf(bytes), initialCapacity / 3 * 4L + 4);
    }

    private long maxSetBytes() {
        return initialBytes + maxGrowthBytes / currentTips;
    }

    /** Returns the number of shares on this previous block. */
    public int size(Hash256 previousBlock) {
        int i = find(previousBlock);
        return i < 0 ? 0 : sets[i].size();
    }

    /** Drops the spare set and then those of the oldest tips, but neither those of the current tips nor the one in use. */
    private void enforceLimit(HashSegments inUse) {
        if (grownBytes() > maxGrowthBytes / 2 && grownBytes(spare) > 0) {
            spare = new HashSegments(maxCapacity);
        }
        for (int i = BLOCKS_KEPT - 1; i >= currentTips && grownBytes() > maxGrowthBytes / 2; i--) {
            if (!sets[i].equals(inUse) && grownBytes(sets[i]) > 0) {
                blocks[i] = null;
                sets[i] = new HashSegments(maxCapacity);
            }
        }
        onGrowth.accept(grownBytes());
    }

    private long grownBytes() {
        long bytes = grownBytes(spare);
        for (HashSegments set : sets) {
            bytes += grownBytes(set);
        }
        return bytes;
    }

    private long grownBytes(HashSegments set) {
        return Math.max(0, set.bytes() - initialBytes);
    }

    /** Makes this previous block the current tip. A block that is already tracked keeps its set. */
    public void onPreviousBlock(Hash256 previousBlock) {
        int index = find(previousBlock);
        if (index == 0) {
            return;
        }
        int from = index > 0 ? index : BLOCKS_KEPT - 1;
        HashSegments set = sets[from];
        if (index < 0) {
            HashSegments evicted = set;
            set = spare;
            set.reset(initialCapacity);
            spare = evicted;
        }
        System.arraycopy(blocks, 0, blocks, 1, from);
        System.arraycopy(sets, 0, sets, 1, from);
        blocks[0] = previousBlock;
        sets[0] = set;
    }

    /** Returns whether shares on this previous block are tracked. */
    public boolean keeps(Hash256 previousBlock) {
        return find(previousBlock) >= 0;
    }

    /** Adds a header hash (32 bytes, internal order) of a share on that previous block. */
    public Result add(Hash256 previousBlock, byte[] headerHash) {
        return add(previousBlock, headerHash, true);
    }

    /** Like {@link #add(Hash256, byte[])}, but without room a hash that is no duplicate finds the set {@link Result#FULL}. */
    public Result add(Hash256 previousBlock, byte[] headerHash, boolean hasRoom) {
        int i = find(previousBlock);
        if (i < 0) {
            return Result.BLOCK_FORGOTTEN;
        }
        spare.clearSome(SLOTS_CLEARED_PER_SHARE);
        HashSegments set = sets[i];
        long bytes = set.bytes();
        Result result = set.add(headerHash, hasRoom, maxSetBytes());
        if (set.bytes() != bytes) {
            enforceLimit(set);
        }
        return result;
    }

    /** Removes the hash of a share that could not be recorded. */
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
        /** The set has reached its maximum capacity. */
        FULL,
        /** The previous block is older than those kept. */
        BLOCK_FORGOTTEN
    }
}
