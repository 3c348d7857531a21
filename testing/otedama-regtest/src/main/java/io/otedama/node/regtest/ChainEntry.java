package io.otedama.node.regtest;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One known header with its place in the tree of blocks. Guarded by the chain's lock. */
final class ChainEntry {
    private final BlockHeader header;
    private final Hash256 hash;
    private final @Nullable ChainEntry parent;
    private final int height;
    private final Work work;

    private @Nullable RegtestBlock block;
    private long arrival;
    private String failure = "";

    private @Nullable List<CoinSet.Change> undo;

    /**
     * @param parent null for the genesis block, or if the entry is not linked to its parent
     * @param parentWork the chain work up to, but excluding, this block
     */
    ChainEntry(RegtestBlock block, @Nullable ChainEntry parent, int height, Work parentWork) {
        this.header = block.header();
        this.hash = block.hash();
        this.parent = parent;
        this.height = height;
        this.work = parentWork.plus(Work.of(header.target()));
    }

    BlockHeader header() {
        return header;
    }

    Hash256 hash() {
        return hash;
    }

    @Nullable
    ChainEntry parent() {
        return parent;
    }

    int height() {
        return height;
    }

    /** Returns the chain work up to and including this block. */
    Work work() {
        return work;
    }

    /** Returns the block, or null while only its header is known. */
    @Nullable
    RegtestBlock block() {
        return block;
    }

    /** Returns the block of an entry that is known to have one. */
    RegtestBlock requireBlock() {
        return Objects.requireNonNull(block, "only the header is known");
    }

    void receive(RegtestBlock content, long order) {
        block = content;
        arrival = order;
    }

    /** Returns the arrival order. Among branches of equal work, the first to arrive wins. */
    long arrival() {
        return arrival;
    }

    boolean isFailed() {
        return !failure.isEmpty();
    }

    /** Returns why the block is invalid; empty if it is not known to be invalid. */
    String failure() {
        return failure;
    }

    void fail(String reason) {
        failure = reason;
    }

    /** Returns whether the block has ever been in the best chain, which means that it is fully valid. */
    boolean wasConnected() {
        return undo != null;
    }

    void markConnected(List<CoinSet.Change> undo) {
        this.undo = undo;
    }

    List<CoinSet.Change> requireUndo() {
        return Objects.requireNonNull(undo, "the block was never connected");
    }

    /** Returns the median timestamp of the last eleven blocks up to this one. The next block's time must be later. */
    long medianTimePast() {
        long[] times = new long[Consensus.MEDIAN_BLOCKS];
        int count = 0;
        for (ChainEntry entry = this; entry != null && count < times.length; entry = entry.parent()) {
            times[count++] = Integer.toUnsignedLong(entry.header().time());
        }
        Arrays.sort(times, 0, count);
        return times[count / 2];
    }
}
