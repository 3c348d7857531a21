package io.otedama.node.regtest;

import io.otedama.annotation.Internal;

/** Notified of every new tip of a {@link RegtestChain}. */
@Internal
@FunctionalInterface
public interface RegtestListener {
    /**
     * Called in tip order on the thread that added the block, with the chain locked. It must not block or throw, but
     * may call the chain.
     *
     * @param tip the new tip of the best chain, also after a reorganization
     */
    void onTip(RegtestBlock tip, int height);
}
