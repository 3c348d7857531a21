package io.otedama.spi;

import io.otedama.annotation.Internal;

/**
 * The service through which {@code PoolBuilder.node(String)} finds {@code otedama-node}, on which the core module has
 * no compile-time dependency.
 */
@Internal
public interface NodeProvider {
    /** Returns a node with default settings for a JSON-RPC URL. It does not connect yet. */
    CoinNode node(String url);
}
