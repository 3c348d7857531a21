package io.otedama.spi;

import io.otedama.chain.Hash256;
import java.util.Optional;

/** Submits found blocks to one node. It is called on a dedicated thread and may block up to its own timeout. */
public interface BlockSubmitter {
    /** Returns the node's name, without credentials. */
    String name();

    /**
     * Submits a block.
     *
     * @param rawBlock the whole serialised block; must not be modified or retained
     * @return the node's response
     * @throws io.otedama.error.NodeException if the node is unreachable, the outcome is unknown, or the node lacks the
     *     block's parent; the caller retries
     */
    SubmitResult submit(byte[] rawBlock, Hash256 blockHash);

    /**
     * Like {@link #submit(byte[], Hash256)}, for a block that the pool is still persisting. An implementation may send
     * all but the last bytes in the meantime.
     *
     * @param awaitSafe must be run before the node receives the complete block; it returns once the block would survive
     *     a crash of this process
     */
    default SubmitResult submit(byte[] rawBlock, Hash256 blockHash, Runnable awaitSafe) {
        awaitSafe.run();
        return submit(rawBlock, blockHash);
    }

    /**
     * Validates an unmined block as a proposal (BIP 23), ignoring its proof of work. The node neither stores nor relays
     * it.
     *
     * @return the node's rejection reason; empty if it would accept the block or cannot judge it
     * @throws io.otedama.error.NodeException if the node is unreachable
     */
    default Optional<String> refusalOf(byte[] rawBlock) {
        return Optional.empty();
    }

    /**
     * Returns how much of a block the node currently has.
     *
     * @return empty if this is not supported
     * @throws io.otedama.error.NodeException if the node is unreachable
     */
    default Optional<BlockHolding> holding(Hash256 block) {
        return Optional.empty();
    }

    /**
     * Returns the tip of the node's best chain.
     *
     * @return empty if this is not supported
     * @throws io.otedama.error.NodeException if the node is unreachable
     */
    default Optional<Hash256> tip() {
        return Optional.empty();
    }
}
