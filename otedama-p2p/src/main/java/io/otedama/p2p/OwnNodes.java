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
    /** Hands over a block that somebody else has found. */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then);

    /** The whole block, nothing when there is none. */
    void fetch(Hash256 hash, Consumer<byte[]> then);

    /** The 80 bytes of a block's header, nothing when there is none. */
    void header(Hash256 hash, Consumer<byte[]> then);

    /**
     * What the nodes have of a block at this moment.
     *
     * @param parent the block before it, or {@link Hash256#ZERO} when that is not known: who refuses that one refuses this one
     */
    void look(Hash256 block, Hash256 parent, Consumer<Holding> then);

    /** Expected hashes of our chain above a block that it has; of the node that has least. */
    void workAbove(Hash256 block, Consumer<BigInteger> then);

    /**
     * The state of one block on this pool's daemons.
     *
     * @param standing the state on the daemon that has the least of the block, ignoring daemons that reject it
     * @param near whether at least one daemon has the full block
     */
    record Holding(Standing standing, boolean near) {}

    /**
     * What the daemons have of a block: nothing, its header, the full block, or the block as part of the best chain.
     * Two further values mean that they are unreachable or have rejected it.
     */
    enum Standing {
        /** No daemon was reachable. */
        SILENT,
        /** They rejected the block or an ancestor, and their tip has not changed since. */
        REFUSED,
        NOTHING,
        /** The header alone. */
        HEADER,
        /** The whole block, which is not in the best chain. */
        BLOCK,
        /** The best chain has it. */
        CHAIN
    }

    /** The result of submitting a block. */
    sealed interface Answer {
        /**
         * The daemons have evaluated the submitted block; holds the most favorable result that any of them returned.
         */
        record Judged(SubmitResult result) implements Answer {}

        /** The daemons lack the block's parent. */
        record ParentMissing() implements Answer {}

        /** No daemon was reachable. */
        record Silence(String reason) implements Answer {}
    }
}
