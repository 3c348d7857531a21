/**
 * The URL and credentials of a coin daemon's JSON-RPC server.
 *
 * <h2>Implementation</h2>
 *
 * <p>The JSON-RPC client for one coin daemon. It depends on no other package of this module.
 *
 * <p>A {@code NodeEndpoint} holds the daemon's URL and credentials ({@code UserPassword} or {@code CookieFile}).
 * {@code JsonRpcClient} sends calls to it over HTTP, within the time-outs and sizes of {@code RpcLimits}.
 * {@code RetryBudget} lets it retry one call in ten, and {@code CallCircuit} is its circuit breaker.
 * {@code RpcMessage} encodes each request and turns the response into a result or an exception.
 *
 * <p>{@code CoinRpc} adds typed methods for the calls that a pool makes. They return {@code ChainState},
 * {@code HeaderState} or {@code NodeTemplate}; the last is parsed by {@code TemplateParser}, with {@code DemandReader}
 * reading the coinbase outputs that the chain requires. {@code SyncStatus} says whether the daemon is current.
 *
 * <p>Every error message names the daemon and the method, and none reveals a password or cookie.
 */
@NullMarked
package io.otedama.node.rpc;

import org.jspecify.annotations.NullMarked;
