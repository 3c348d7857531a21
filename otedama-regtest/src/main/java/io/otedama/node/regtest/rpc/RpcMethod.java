package io.otedama.node.regtest.rpc;

import org.jspecify.annotations.Nullable;

/** One JSON-RPC method. Called on a server thread. */
@FunctionalInterface
public interface RpcMethod {
    /**
     * @return a JSON tree, or what Jackson writes as one: text, number, truth value, list, null
     * @throws RpcError when the call fails
     * @throws InterruptedException when the server closes while the call waits
     */
    @Nullable
    Object call(RpcArguments arguments) throws InterruptedException;
}
