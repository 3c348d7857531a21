/**
 * Submits found blocks, saves them against crashes, and tracks them until they mature or are orphaned.
 *
 * <p>A solved block passes through these classes:
 *
 * <ul>
 *   <li>{@code BlockSubmission} receives the {@code Solution} and ignores duplicates. {@code CompetingBlocks} holds
 *       back other blocks on the same parent, and submits one of them if the first is rejected.
 *   <li>{@code BlockAssembler} serialises the block for the {@code BlockSender}, of which each primary or merge-mined
 *       chain has one.
 *   <li>{@code BlockSender} passes the block to one {@code NodeSubmitter} thread per node, and has it recorded in the
 *       journal and the ledger. {@code BlockArchive} saves the block and its claim for resubmission after a restart.
 *   <li>The nodes' responses reach the {@code BlockListener} as a {@code SubmissionReport}. {@code UndecidedBlocks}
 *       resubmits blocks without a verdict while they can still win.
 *   <li>{@code BlockTracker} polls the {@code ChainView} until the block is mature or orphaned.
 * </ul>
 *
 * <p>{@code ProposedBlocks} validates and submits blocks whose transactions a miner declared. {@code ScriptForms}
 * checks with a node that a coinbase may pay a given type of script.
 *
 * <p>Nodes receive the last bytes of a block once the archive or the journal has it, or after 25 ms.
 */
@NullMarked
package io.otedama.block;

import org.jspecify.annotations.NullMarked;
