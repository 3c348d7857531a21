package io.otedama.node.regtest.rpc;

import org.jspecify.annotations.Nullable;

/** One JSON-RPC method. Called on a server thread. */
@FunctionalInterface
public interface RpcMethod {
    /**
     * Executes the method.
     *
     * @return a JSON tree, or a value that Jackson can serialise: a string, number, boolean, list or null
     * @throws RpcError if the call fails
     * @throws InterruptedException if the server closes while the call is waiting
     */
    @Nullable
    Object call(RpcArguments arguments) throws InterruptedException;
}
