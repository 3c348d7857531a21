/**
 * Soak test of a complete pool under mixed traffic on real sockets: honest miners alongside floods, invalid shares,
 * garbage, and connections that churn, hang or stop reading.
 *
 * <pre>
 *   SoakIT -&gt; Pool + StratumServer + CoreNode -&gt; RegtestServer &lt;- BlockMaker
 *      \-&gt; Swarm (one selector thread) -&gt; Peer … -&gt; Wire (socket)
 *                                          |-&gt; Requests (each gets exactly one response)
 *                                          \-&gt; Tally (the credited shares, as this peer counted them)
 *   afterwards: Audit compares the tallies with journal and snapshot; Resources looks for leaks
 * </pre>
 */
package io.otedama.pool.soak;
