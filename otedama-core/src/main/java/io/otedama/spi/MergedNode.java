package io.otedama.spi;

import io.otedama.chain.Hash256;
import java.time.Duration;
import java.util.List;

/**
 * The daemon of a chain whose blocks are solved along with those of the pool's own. Any thread; every call may wait for the daemon, and
 * throws {@link io.otedama.error.NodeException} when it does not answer.
 */
public interface MergedNode extends AutoCloseable {
    /** For logs, never with a password. */
    String name();

    /** What speaks against the daemon that gives the work, as the rest of a sentence about it; empty when nothing does. Asks nobody. */
    default String concern() {
        return "";
    }

    /** That health with cause and remedy of the {@linkplain #concern concern}, where they are known. Asks nobody. */
    default ComponentHealth explain(ComponentHealth health) {
        return health;
    }

    /** The newest block to solve, which pays all to this address. Cheap enough to be asked each second. */
    MergedWork work(String address);

    /** Returns when the chain builds on another block than this one, or after so long. */
    void awaitChange(Hash256 previousBlock, Duration longest) throws InterruptedException;

    /**
     * Hands a solution to the daemon that made the block. An accepted one may still be left aside by the chain: only
     * {@link #chain()} tells.
     *
     * @param proof the AuxPoW, as the chain wants it serialised
     */
    SubmitResult submit(Hash256 block, byte[] proof);

    /** Which blocks are in the chain. */
    ChainView chain();

    /** One per daemon, for whole blocks that others have found; empty when none takes such. */
    default List<BlockSubmitter> submitters() {
        return List.of();
    }

    @Override
    void close();
}
