/**
 * Federation: independently operated pools that relay each other's blocks and watch for chain splits. A <em>member</em>
 * is a peer pool.
 *
 * <p>{@code Federation} is the pool's {@code BlockRelay}, and does its work on the single thread of a
 * {@code WorkQueue}. The package {@code link} provides connections and keys, and {@code wire} encodes the messages.
 *
 * <p>{@code BlockExchange} sends each block that this pool finds to all peers, and caches it for their requests. A
 * peer's block is verified by {@code ProofCheck} and reconstructed from the latest block templates by
 * {@code CompactBlockRebuild}. {@code OwnDaemons}, which implements {@code OwnNodes}, then submits it to each daemon
 * through an {@code OwnDaemon} and the core's {@code NodeSubmitter}, and returns their verdict. Each merge-mined
 * chain has a {@code MergedExchange}, which does the same with that chain's daemons. {@code PeerMessages} spreads
 * valid blocks and fallback offers for miners, using the packages {@code gossip} and {@code service}.
 *
 * <p>When a peer announces its tip, {@code BlockFetch} checks that all of this pool's daemons have that block, and
 * otherwise starts a {@code Catchup} from the fork point. {@code TipProofs} verifies the peer's headers and sends
 * those of this pool's chain. {@code TipWatch} compares the tips and reports differences in the health status.
 * {@code PeerFinder} looks up unconnected peers through the package {@code dht}.
 *
 * <p>A peer can only make this pool verify a block and submit it to its own daemons. Its messages never affect jobs,
 * payments or bans.
 */
@NullMarked
package io.otedama.p2p;

import org.jspecify.annotations.NullMarked;
