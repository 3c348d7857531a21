/**
 * Bitcoin Core's JSON-RPC protocol, independent of any chain or socket. The regtest server and the benchmarks' mock
 * node both use it. It is not public API.
 *
 * <pre>
 *   request --&gt; RpcMethods: finds the RpcMethod, which reads its RpcArguments --&gt; a result, or an RpcError
 * </pre>
 */
@NullMarked
package io.otedama.node.regtest.rpc;

import org.jspecify.annotations.NullMarked;
