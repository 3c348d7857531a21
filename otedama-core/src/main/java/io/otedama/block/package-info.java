/**
 * Submits found blocks, saves them against crashes, and tracks them until they mature or are orphaned.
 *
 * <pre>
 * Solution -> BlockSubmission (ignores duplicates)
 *                 |-- CompetingBlocks: holds siblings back, and submits one if the first is rejected
 *                 |-- UndecidedBlocks: resubmits blocks without a verdict while they can still win
 *                 \-> BlockAssembler -> BlockSender (one per chain, primary or merge-mined)
 *                         |-> NodeSubmitter (one thread per node) -> SubmissionReport -> BlockListener
 *                         |-> the journal and ledger
 *                         \-> BlockArchive: saves block and claim for resubmission after a restart
 *
 * ProposedBlocks   validates and submits blocks whose transactions a miner declared
 * ScriptForms      checks with a node that a coinbase may pay a type of script
 * BlockTracker     polls the ChainView until a block is mature or orphaned
 * </pre>
 *
 * <p>Nodes receive the last bytes of a block once the archive or the journal has it, or after 25 ms.
 */
@NullMarked
package io.otedama.block;

import org.jspecify.annotations.NullMarked;
