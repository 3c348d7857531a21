/**
 * The JSON-RPC client for one coin daemon. It depends on no other package of this module.
 *
 * <pre>
 *   NodeEndpoint (URL, credentials: UserPassword | CookieFile)
 *        |
 *   JsonRpcClient  --HTTP-->  node          RpcLimits: time-outs and sizes; RetryBudget: one call in ten may be repeated
 *        |   CallGate: CallCircuit (CircuitLimits, CircuitState) the circuit breaker
 *        |   RpcMessage: request, response -> result | RpcException | UnauthorizedException | NodeException
 *   CoinRpc        the calls a pool makes, typed
 *        |   TemplateParser + DemandReader (what the coinbase owes others): getblocktemplate -> NodeTemplate
 *        |   ChainState, HeaderState
 *   io.otedama.node
 * </pre>
 *
 * <p>Every error message names the daemon and the method, and none reveals a password or cookie.
 */
@NullMarked
package io.otedama.node.rpc;

import org.jspecify.annotations.NullMarked;
