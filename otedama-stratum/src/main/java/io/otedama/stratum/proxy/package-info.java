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
 * <p>The extranonce layout hides the channel from the miner: every miner gets the same four-byte extranonce1, and the
 * channel's extranonce prefix is appended to {@code coinb1}. A miner can therefore subscribe before its channel exists,
 * and is credited under its own name. It also keeps its connection and its work when the proxy reconnects to the pool:
 * only {@code coinb1} changes in the next job.
 *
 * <pre>
 *   coinb1 = coinbase_tx_prefix ‖ extranonce_prefix ‖ 00…00     extranonce1 = 00000000     extranonce2 = 4 bytes
 *                                  '---- extranonce_size - 8 bytes, then these eight: what the pool calls extranonce
 * </pre>
 */
@NullMarked
package io.otedama.stratum.proxy;

import org.jspecify.annotations.NullMarked;
