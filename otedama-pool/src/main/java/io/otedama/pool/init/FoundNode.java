package io.otedama.pool.init;

import io.otedama.chain.Network;
import io.otedama.node.rpc.NodeEndpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A coin daemon that the {@code init} command found and can use: it accepted the RPC credentials and is on a known
 * chain. Immutable.
 *
 * @param zmq its {@code zmqpubhashblock} endpoint; null if it has none that this host can reach
 * @param advice what its owner should know or could improve; none of it prevents writing the settings
 */
record FoundNode(
        RpcLogin login,
        NodeEndpoint endpoint,
        Network chain,
        @Nullable String zmq,
        List<String> advice) {
    /** Returns its host and RPC port. */
    String name() {
        return endpoint.name();
    }

    String description() {
        return chain.name() + " at " + name();
    }
}
