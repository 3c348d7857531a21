/**
 * Keeps the books, blocks and payments of one coin. A pool has one {@code CoinBooks} for its own coin and one for each merged coin, so that
 * every rule here holds for all of them. Rank 9: sees all but {@code host} and the front door. Not exported.
 *
 * <pre>
 *   PoolBlocks, MergedBlocks -> CoinBooks        found blocks of the own and of merged chains enter the books
 *
 *   CoinBooks -> BlockTracker    asks the chain what became of a block -> BlockRecord -> BooksGate
 *             -> PayoutRun       sends miners what they are owed
 *             -> DirectSplits    says whom a coinbase pays itself
 *             -> LateBlocks      records blocks that the journal missed, weighed by PastBooks
 *
 *   at a start      TermsChange, joins of spellings write records; BookWarnings name what nobody takes care of
 *   without a pool  OfflineReplay recomputes the books; OfflineBooks goes on writing them
 * </pre>
 *
 * <p>Only the journal tells coins apart: it wraps the records of a merged coin, and {@code MergedJournal} unwraps them.
 */
@NullMarked
package io.otedama.coin;

import org.jspecify.annotations.NullMarked;
