/**
 * Federation: independently operated pools that relay each other's blocks and watch for chain splits. A <em>member</em>
 * is a peer pool.
 *
 * <pre>
 *   Federation.builder() -&gt; Federation, a BlockRelay of the pool          link   connections, keys
 *     WorkQueue: its one thread, for BlockExchange and all that it has     wire   messages as bytes
 *
 *   found block    -&gt; BlockExchange -&gt; all members, and into a cache for their requests
 *   member's block -&gt; BlockExchange: ProofCheck, then CompactBlockRebuild from the latest templates
 *                  -&gt; OwnNodes, that is OwnDaemons with an OwnDaemon for each -&gt; the core's NodeSubmitter -&gt; verdict
 *   merged chains  -&gt; a MergedExchange for each: the same BlockExchange with that chain's daemons
 *   offers to miners, members' good blocks -&gt; PeerMessages: service, gossip
 *   member's tip   -&gt; BlockFetch: do all our nodes have it? else a Catchup, which begins with a ForkSearch
 *   and its headers-&gt; TipProofs, with a HeaderTrail of our own chain
 *                  -&gt; TipWatch -&gt; health
 *   member without a link -&gt; PeerFinder: dht
 * </pre>
 *
 * <p>A peer can only make this pool verify a block and submit it to its own daemons. Its messages never affect jobs,
 * payments or bans.
 */
@NullMarked
package io.otedama.p2p;

import org.jspecify.annotations.NullMarked;
