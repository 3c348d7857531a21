package io.otedama.p2p;

import io.otedama.chain.Hash256;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.function.Consumer;

/**
 * This pool's own daemons, the only authority on whether a block is valid and present. Results are delivered
 * asynchronously, on any thread.
 */
interface OwnNodes {
    /** Submits a block that another pool has found. */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> callback);

    /** Fetches a full block. The callback gets an empty array if it is not available. */
    void fetch(Hash256 hash, Consumer<byte[]> callback);

    /** Fetches a block's 80-byte header. The callback gets an empty array if it is not available. */
    void header(Hash256 hash, Consumer<byte[]> callback);

    /**
     * Looks up the current state of a block on the daemons.
     *
     * @param parent the block's parent, or {@link Hash256#ZERO} if unknown; a daemon that has rejected the parent
     *     counts as rejecting the block too
     */
    void lookUp(Hash256 block, Hash256 parent, Consumer<BlockStatus> callback);

    /** Queries the work of our chain above one of its blocks, in expected hashes, on the daemon that has the least. */
    void workAbove(Hash256 block, Consumer<BigInteger> callback);

    /**
     * The state of one block on this pool's daemons.
     *
     * @param state the state on the daemon that has the least of the block, ignoring daemons that reject it
     * @param availableLocally whether at least one daemon has the full block
     */
    record BlockStatus(BlockState state, boolean availableLocally) {}

    /**
     * What the daemons have of a block: nothing, its header, the full block, or the block as part of the best chain.
     * Two further values mean that they are unreachable or have rejected it.
     */
    enum BlockState {
        /** No daemon was reachable. */
        SILENT,
        /** The daemons rejected the block or an ancestor, and their tip has not changed since. */
        REFUSED,
        NOTHING,
        /** Only the header. */
        HEADER,
        /** The full block, which is not in the best chain. */
        BLOCK,
        /** The block is in the best chain. */
        CHAIN
    }

    /** The result of submitting a block. */
    sealed interface SubmitResponse {
        /**
         * The daemons have evaluated the submitted block; holds the most favorable result that any of them returned.
         */
        record Evaluated(SubmitResult result) implements SubmitResponse {}

        /** The daemons lack the block's parent. */
        record ParentMissing() implements SubmitResponse {}

        /** No daemon was reachable. */
        record Unreachable(String reason) implements SubmitResponse {}
    }
}
