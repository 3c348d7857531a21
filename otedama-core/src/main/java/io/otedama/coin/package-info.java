/**
 * Runs the ledger, block tracking and payments of one coin. A pool has one {@code CoinAccounting} for its primary coin and
 * one for each merge-mined coin, so the same rules apply to all. Depends on everything but {@code host} and
 * the root package. Not exported.
 *
 * <pre>
 *   PoolBlocks, MergedBlocks -> CoinAccounting   found blocks enter the ledger
 *
 *   CoinAccounting -> BlockTracker   polls the chain for each block's status -> BlockRecord -> BooksGate
 *                  -> PayoutRun      pays miners from the wallet
 *                  -> FundsAudit     compares the ledger with the wallet
 *                  -> DirectSplits   builds coinbases that pay miners directly
 *                  -> LateBlocks     records blocks that the journal missed, weighed with PastLedger
 *
 *   at start-up     PayoutSchemeChange journals a new payout scheme; LedgerWarnings reports what needs the operator
 *   without a pool  OfflineReplay recomputes the ledger; OfflineLedgerWriter appends to it; UnpaidCredits prepares a reversal
 *   after a restore the subpackage restore, which reaches the coin through CoinRestoreAdapter
 * </pre>
 *
 * <p>Only the journal distinguishes the coins: it wraps the records of a merge-mined coin, and {@code MergedJournal}
 * unwraps them.
 */
@NullMarked
package io.otedama.coin;

import org.jspecify.annotations.NullMarked;
