/**
 * The parts of the server that Stratum V1 and V2 share: event loops, connections and job broadcast.
 * {@code LoopConnection} handles flow control and keep-alives; {@code PeerGuard} handles logins and bans. A protocol
 * only encodes and decodes, so both follow the same rules. Depends on {@code stratum.transport} and {@code core}.
 *
 * <pre>
 *   socket -&gt; LoopConnection (pace, back-pressure, time-outs) -&gt; protocol -&gt; IngressLane of its MinerLoop
 *   ReplyQueue -&gt; MinerLoop.drain -&gt; protocol -&gt; Outbound -&gt; one flush per turn
 *   job thread -&gt; MinerService.onJob -&gt; LoopJob (encoded once) -&gt; MinerLoop (one task per loop) -&gt; LoopConnection.onJob
 * </pre>
 */
@NullMarked
package io.otedama.stratum.loop;

import org.jspecify.annotations.NullMarked;
