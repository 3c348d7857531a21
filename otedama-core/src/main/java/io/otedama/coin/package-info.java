/**
 * What a pool has of each coin: its own, and those that are mined along. Rank 9: sees all but the front door. Not exported.
 *
 * <pre>
 *   BooksGate -> CoinBooks -> BlockTracker     what the chain says of found blocks -> BlockRecord -> books
 *                          -> PayoutRun        what miners are owed -> wallet
 *                          -> DirectSplits     what a coinbase pays itself
 *                          -> LateBlocks       blocks that the journal missed, weighed by PastBooks
 *   PoolBlocks, MergedBlocks -> CoinBooks       found blocks of the own and of merged chains enter the books
 *   at a start: TermsChange, AddressSpellings, UnpayableAccounts, UnfollowedPayments
 * </pre>
 */
@NullMarked
package io.otedama.coin;

import org.jspecify.annotations.NullMarked;
