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
     * @param parent null: block 0, or a block whose parent is not kept with it
     * @param before the work of its branch without it
     */
    ChainEntry(RegtestBlock block, @Nullable ChainEntry parent, int height, Work before) {
        this.header = block.header();
        this.hash = block.hash();
        this.parent = parent;
        this.height = height;
        this.work = before.plus(Work.of(header.target()));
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

    /** Of the whole branch up to here. */
    Work work() {
        return work;
    }

    /** The block's content, or null while only its header is known. */
    @Nullable
    RegtestBlock block() {
        return block;
    }

    /** The content of an entry that is known to have it. */
    RegtestBlock requireBlock() {
        return Objects.requireNonNull(block, "only the header is known");
    }

    void receive(RegtestBlock content, long order) {
        block = content;
        arrival = order;
    }

    /** Among branches of equal work the first that arrived wins. */
    long arrival() {
        return arrival;
    }

    boolean isFailed() {
        return !failure.isEmpty();
    }

    /** Why the block can never be valid; empty when that is not known of it. */
    String failure() {
        return failure;
    }

    void fail(String reason) {
        failure = reason;
    }

    /** True when the block was part of the best chain at some time: it is fully valid. */
    boolean wasConnected() {
        return undo != null;
    }

    void connected(List<CoinSet.Change> spent) {
        undo = spent;
    }

    List<CoinSet.Change> requireUndo() {
        return Objects.requireNonNull(undo, "the block was never connected");
    }

    /** Median of the times of the last eleven blocks up to this one: the next block must be later. */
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
