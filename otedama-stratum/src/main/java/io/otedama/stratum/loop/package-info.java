/**
 * What serving miners has in common, whatever they speak: event loops, connections, the fan-out of jobs. {@code LoopConnection} keeps
 * the pace, holds jobs back from a miner that does not read, and breaks a long silence. {@code PeerGuard} answers logins, counts
 * strikes and carries out bans. A protocol only finds the words, so Stratum V1 and V2 cannot differ in a rule. Sees {@code
 * stratum.transport} and {@code core}.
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
