/**
 * Connects a pool to coin daemons. {@link io.otedama.node.CoreNode} implements {@code io.otedama.spi.CoinNode} for
 * Bitcoin Core, Litecoin Core and compatible daemons.
 *
 * <pre>
 *                        CoreNode (CoreNodeBuilder, NodeTiming)
 *        +--------------------+----------------------+----------------------+
 *   TemplateSource        BlockSubmitter          ChainView              health
 *   TemplateFeed          RpcBlockSubmitter       RpcChainView           NodeHealth
 *    | PendingHint &lt;- notify |                        |                     |
 *    | CurrentTemplate       | never held back        |                     |
 *    | WorkTip               |                        |                     |
 *    +---------------+-------+------------------------+                     |
 *                CoinDaemon, one per node  &lt;---- DaemonWatch (Probe) -------+
 *                    |  DaemonGroup: all of one chain, and which is furthest; also behind CoreMergedNode
 *                    |  ChainGuard: no node of another chain gets past
 *                io.otedama.node.rpc -> HTTP
 * </pre>
 *
 * <p>Until a daemon has a template for a new tip, {@code CurrentTemplate} provides a coinbase-only one.
 *
 * <p>Dependencies: {@code node} uses {@code notify} and {@code rpc}; {@code notify} and {@code wallet} use {@code rpc};
 * {@code rpc} uses none of them.
 */
@NullMarked
package io.otedama.node;

import org.jspecify.annotations.NullMarked;
