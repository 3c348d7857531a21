/**
 * Merged mining (AuxPoW): solving blocks of auxiliary chains with the primary chain's shares.
 *
 * <pre>
 * MergedNode -> ChildWatch (one thread per chain) -> the current MergedWork; none while the daemon is down
 *                   \-- on a new tip, TemplateFollower issues a job to all miners
 * MergedMining -> MergedJob: the commitment, slots and merkle branches of one job
 *                   \-- a share that meets the easiest target -> AuxPowRules -> ChildBlocks -> BlockSender
 * MergedListener is told of each block before its proof is submitted, and of each response
 * </pre>
 */
@NullMarked
package io.otedama.merged;

import org.jspecify.annotations.NullMarked;
