package io.otedama.p2p;

import io.otedama.chain.Hash256;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.function.Consumer;

/** The pool's own nodes, which alone decide about a block, and alone know what they have. Answers come later, on any thread. */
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
     * Of several nodes the one that has least counts, but for those that refuse the block.
     *
     * @param near one of them has the whole block
     */
    record Holding(Standing standing, boolean near) {}

    /** What all nodes have. */
    enum Standing {
        /** No node could be asked. */
        SILENT,
        /** They have refused it, or a block before it, and their chain is still the same. */
        REFUSED,
        NOTHING,
        /** The header alone. */
        HEADER,
        /** The whole block, which is not in the best chain. */
        BLOCK,
        /** The best chain has it. */
        CHAIN
    }

    /** What became of a block. */
    sealed interface Answer {
        /** The best that any node said. */
        record Judged(SubmitResult result) implements Answer {}

        /** The nodes lack the block before it. */
        record ParentMissing() implements Answer {}

        /** No node could be asked. */
        record Silence(String reason) implements Answer {}
    }
}
