/**
 * The parts of the server that Stratum V1 and V2 share: event loops, connections and job broadcast.
 * {@code LoopConnection} handles flow control and keep-alives; {@code PeerGuard} handles logins and bans. A protocol
 * only encodes and decodes, so both follow the same rules. Depends on {@code stratum.transport} and {@code core}.
 *
 * <p>A {@code LoopConnection} reads the socket, the protocol decodes the shares, and the {@code IngressLane} of the
 * connection's {@code MinerLoop} carries them to the engine. Verdicts return through a {@code ReplyQueue}; the
 * protocol encodes them into an {@code Outbound} buffer, which is flushed once per event loop turn.
 *
 * <p>{@code MinerService} encodes each new job once as a {@code LoopJob} and schedules one task on each
 * {@code MinerLoop}, which passes the job to its connections.
 */
@NullMarked
package io.otedama.stratum.loop;

import org.jspecify.annotations.NullMarked;
