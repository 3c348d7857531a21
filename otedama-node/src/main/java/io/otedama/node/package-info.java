/**
 * Connects a pool to coin daemons. {@link io.otedama.node.CoreNode} implements {@code io.otedama.spi.CoinNode} for
 * Bitcoin Core, Litecoin Core and compatible daemons.
 *
 * <h2>Implementation</h2>
 *
 * <ul>
 *   <li>{@code CoreNode} is configured by {@code CoreNodeBuilder} and {@code NodeTiming}.
 *   <li>{@code TemplateFeed} fetches block templates when {@code PendingHint} holds a block notification.
 *       {@code CurrentTemplate} and {@code WorkTip} decide whether a template replaces the current one.
 *   <li>{@code RpcBlockSubmitter} submits found blocks, and is never blocked by the circuit breaker.
 *   <li>{@code RpcChainView} looks up the status of blocks, and {@code NodeHealth} reports the health status.
 *   <li>{@code CoinDaemon} represents one daemon, whose state {@code DaemonWatch} checks and stores as a
 *       {@code Probe}. {@code SyncWatch} detects one that stays behind its own headers.
 *   <li>{@code DaemonGroup} holds all daemons of one chain and knows which is furthest ahead. {@code CoreMergedNode}
 *       uses it too.
 *   <li>{@code ChainGuard} rejects daemons that are on another chain.
 * </ul>
 *
 * <p>Until a daemon has a template for a new tip, {@code CurrentTemplate} provides a coinbase-only one.
 *
 * <p>Dependencies: {@code node} uses {@code notify} and {@code rpc}; {@code notify} and {@code wallet} use {@code rpc};
 * {@code rpc} uses none of them.
 */
@NullMarked
package io.otedama.node;

import org.jspecify.annotations.NullMarked;
