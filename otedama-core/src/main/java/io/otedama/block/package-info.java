/**
 * Found blocks: never lost, never late. Rank 5: sees {@code job} and below.
 *
 * <pre>
 *   Solution -> BlockSubmission.onSolution (repeat of the last 1,024 hashes? -> nothing)
 *                  |-- CompetingBlocks: another one on the same previous block waits, and goes when the first is refused
 *                  |-- UndecidedBlocks: taken by none, not refused by all; goes again when a node gives work on the previous block
 *                  \-> BlockAssembler -> BlockSender
 *   BlockSender, one for each chain, own or merged
 *                  |-> NodeSubmitter, one thread per node: submit, retry   -> SubmissionReport -> BlockListener
 *                  |-> the books
 *                  \-> BlockArchive: bytes and claim to disk; the nodes get the end of the block when archive or journal has it, or after 25 ms
 *                        kept until nodes and journal have it; the next start submits and records it again
 *   ProposedBlocks: shows blocks whose transactions a miner declared to the nodes, and sends them when solved
 *   ScriptForms: asks a node whether a coinbase may pay a form of script, by a block without work
 *   BlockTracker: asks ChainView until the block is mature or orphaned        -> BlockListener
 * </pre>
 */
@NullMarked
package io.otedama.block;

import org.jspecify.annotations.NullMarked;
