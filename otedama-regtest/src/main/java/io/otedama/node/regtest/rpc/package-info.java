/**
 * JSON-RPC as Bitcoin Core speaks it, without a chain and without a socket. The regtest server and the mock node of the benchmarks
 * both answer with it. Not promised to applications.
 *
 * <pre>
 *   request --&gt; RpcMethods: finds the RpcMethod, which reads its RpcArguments --&gt; a result, or an RpcError
 * </pre>
 */
@NullMarked
package io.otedama.node.regtest.rpc;

import org.jspecify.annotations.NullMarked;
