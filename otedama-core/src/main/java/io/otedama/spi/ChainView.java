package io.otedama.spi;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Read access to the nodes' best chain, which alone decides whether a block is mature or orphaned. Calls may block up
 * to the adapter's timeout.
 */
public interface ChainView {
    /**
     * Returns a block's position relative to the best chain.
     *
     * @throws io.otedama.error.NodeException if no node is reachable
     */
    BlockPosition find(Hash256 blockHash);

    /**
     * Returns the position of a block whose height is known. A node may have discarded a block that left its chain, so
     * a block is also {@link State#STALE} if a synchronized node has another one at that height. It stays {@link
     * State#UNKNOWN} while the chain is shorter. The default ignores the height.
     *
     * @throws io.otedama.error.NodeException if no synchronized node is reachable
     */
    default BlockPosition find(Hash256 blockHash, int height) {
        return find(blockHash);
    }

    /**
     * Returns whether the nodes know of no block or header above this height; false if none responds. After a restore, the
     * pool waits for such a template before it decides what it has missed. The default trusts every template.
     *
     * @param tipHeight the height of the block on which the latest template builds
     */
    default boolean isCurrent(int tipHeight) {
        return true;
    }

    /**
     * Returns the whole serialised block, if a node has it.
     *
     * @throws io.otedama.error.NodeException if no node is reachable
     */
    default Optional<byte[]> block(Hash256 blockHash) {
        return Optional.empty();
    }

    /**
     * Returns a block's 80-byte header, if a node has it.
     *
     * @throws io.otedama.error.NodeException if no node is reachable
     */
    default Optional<byte[]> header(Hash256 blockHash) {
        return block(blockHash).map(raw -> Arrays.copyOf(raw, BlockHeader.BYTES));
    }

    /**
     * Returns what the coinbase of a coin family's block pays in total, in base units. A main pool compares it with what
     * a regional server claims; if it is empty, as by default, the claim is trusted.
     *
     * @throws io.otedama.error.NodeException if no node is reachable
     */
    default OptionalLong coinbaseValue(Hash256 blockHash) {
        return OptionalLong.empty();
    }

    /**
     * A block's position relative to the best chain.
     *
     * @param state whether the node knows the block and has it in its best chain
     * @param confirmations 1 for the tip, 0 when not in the best chain
     */
    record BlockPosition(State state, int confirmations) {
        /** The position of a block that the node does not know. */
        public static final BlockPosition UNKNOWN = new BlockPosition(State.UNKNOWN, 0);
        /** The position of a known block outside the best chain. */
        public static final BlockPosition STALE = new BlockPosition(State.STALE, 0);

        /** Returns the position of a block in the best chain, where the tip has one confirmation. */
        public static BlockPosition inChain(int confirmations) {
            return new BlockPosition(State.IN_CHAIN, confirmations);
        }
    }

    /** Whether a node knows a block and has it in its best chain. */
    enum State {
        /** No node knows the block. */
        UNKNOWN,
        /** Not in the best chain, which has another block at its height. */
        STALE,
        /** In the best chain. */
        IN_CHAIN
    }
}
