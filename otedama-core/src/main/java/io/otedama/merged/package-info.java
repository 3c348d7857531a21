/**
 * Merged mining (AuxPoW): solving blocks of auxiliary chains with the primary chain's shares.
 *
 * <p>One {@code ChildWatch} thread per chain polls its {@code MergedNode} for the current {@code MergedWork}; there is
 * none while the daemon is down. When that chain has a new tip, {@code TemplateFollower} issues a job to all miners.
 * For each job, {@code MergedMining} creates a {@code MergedJob} with the commitment and each chain's slot and merkle
 * branch.
 *
 * <p>When a share meets the easiest of the chains' targets, {@code AuxPowRules} builds the proof and {@code
 * ChildBlocks} passes it to the {@code BlockSender}. The {@code MergedListener} is notified of each block before its
 * proof is submitted, and of each response.
 */
@NullMarked
package io.otedama.merged;

import org.jspecify.annotations.NullMarked;
