/**
 * A Stratum V2 client: one connection at a time, one standard or extended channel on it.
 *
 * <pre>
 *              caller's threads        one event loop per client (may be shared by thousands)
 *
 *   CpuMiner --submit--&gt; Sv2Client --&gt; Sv2Connection    one TCP connection (MessageLink), replaced by ClientLife:
 *      ^                                    |           setup, opening the channel, share sequence numbers
 *      |                                    v
 *      |                               ChannelDialog    the channel's state, and custom jobs
 *      |                                 JobTracker     future and active jobs, each with its target and extranonce
 *      |                                    |
 *      +------------------------------------+           Sv2Listener, WorkListener, SubmitListener
 *
 *   Sv2Job (value) --load--&gt; WorkUnit (per thread: 80 header bytes) --&gt; PowHasher
 * </pre>
 *
 * <p>The server is authenticated if its authority key is known. Its input is never trusted: frames, future jobs,
 * redirects, pending submits and reconnects are all validated and bounded.
 */
@NullMarked
package io.otedama.stratum.client.sv2;

import org.jspecify.annotations.NullMarked;
