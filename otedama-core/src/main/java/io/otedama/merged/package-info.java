/**
 * Blocks of other chains that the pool's own work solves as well (AuxPoW). Rank 6: sees {@code block} and below.
 *
 * <pre>
 *   MergedNode -> ChildWatch, a thread per chain -> the newest MergedWork, or none while its daemon is away
 *                     \-- another previous block: TemplateFollower makes a job for everybody
 *   MergedMining -> MergedJob: tree, commitment, slots and branches of one job, kept with it
 *                     \-- a share that meets the easiest target -> AuxPowRules -> ChildBlocks -> the chain's BlockSender
 *   MergedListener    gets each block once before its proof goes out, and each answer; in a pool it is coin.MergedBlocks
 * </pre>
 */
@NullMarked
package io.otedama.merged;

import org.jspecify.annotations.NullMarked;
