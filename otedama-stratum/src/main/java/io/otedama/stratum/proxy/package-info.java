/**
 * The edge proxy, which a farm runs near its miners: Stratum V1 downstream and encrypted Stratum V2 upstream, with one
 * channel per miner. Depends on {@code client.sv2}, {@code stratum.transport}, the strike counter of
 * {@code stratum.loop} and the encoders of {@code v1}.
 *
 * <pre>
 *   V1 miner -&gt; Downstream (lines) -&gt; DownstreamShares (checked, in batches) -&gt; Uplink -&gt; Sv2Client -&gt; pool
 *              &lt;- mining.notify      &lt;- ProxyJob                            &lt;- Uplink &lt;- jobs, targets
 * </pre>
 *
 * <p>How the extranonce is cut, so that a miner knows nothing of the channel: its extranonce1 is the same four bytes for
 * everybody, and what the pool gave the channel stands at the end of {@code coinb1}. So a miner is answered before its
 * channel exists, is credited under its own name, and keeps its connection and its work when the pool must be connected to
 * again: the next job has another {@code coinb1}, nothing else changes.
 *
 * <pre>
 *   coinb1 = coinbase_tx_prefix ‖ extranonce_prefix ‖ 00…00     extranonce1 = 00000000     extranonce2 = 4 bytes
 *                                  '---- extranonce_size - 8 bytes, then these eight: what the pool calls extranonce
 * </pre>
 */
@NullMarked
package io.otedama.stratum.proxy;

import org.jspecify.annotations.NullMarked;
