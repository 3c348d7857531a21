/**
 * Share validation and duplicate detection, without clocks, I/O or per-share allocation. May depend on
 * {@code job} and the layers below.
 *
 * <pre>
 *   ShareCandidate  what a miner claims, with the job, target and extranonce that it is judged by (mutable, reused)
 *        |
 *   ShareValidator  coinbase -> merkle root -> header -> proof of work -> ShareVerdict  (one per thread)
 *        |               \-- hash meets the network target: a block, whatever the verdict
 *        |               FixedRoot  the merkle root, kept where the extranonce never changes (one per miner)
 *   DuplicateFilter  header hash seen before? one bounded set per previous block (pipeline thread only)
 * </pre>
 */
@NullMarked
package io.otedama.share;

import org.jspecify.annotations.NullMarked;
