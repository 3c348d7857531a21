/**
 * The coin side of a pool: {@link io.otedama.node.CoreNode}, an adapter of {@code io.otedama.spi.CoinNode} for Bitcoin
 * Core, Litecoin Core and their like.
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
 * <p>Until a node has a template for a new block, {@code CurrentTemplate} makes one without transactions for the feed.
 *
 * <p>{@code node} sees {@code notify} and {@code rpc}, {@code notify} and {@code wallet} see {@code rpc}, {@code rpc} sees none.
 */
@NullMarked
package io.otedama.node;

import org.jspecify.annotations.NullMarked;
