/**
 * Applies journal records to the ledger and decides which postings each one causes. The balances themselves are in
 * {@code io.otedama.ledger}.
 *
 * <pre>
 *   journal record --apply--> Accounting -> CreditBook      credited work per worker
 *                                        -> WorkerAccounts  the account of each worker
 *                                        -> ActiveSchemes   the current payout scheme, and each ReplacedScheme with unpaid shares;
 *                                                           windows re-read old shares through JournalTail and TailReader
 *                                        -> BlockLifecycle  weights (BlockWeigher) and postings of blocks until they mature;
 *                                                           LateRounds handles blocks that are recorded late
 *                                        -> Reversals       credits taken back for blocks lost after maturity
 *                                        -> Earnings        work for upstream pools, and the sharing of their payments
 *                                        -> CoinbaseSplits  the direct payees of recent coinbases
 *                                        -> CarriedDebts    older balances that those coinbases pay as well
 *                                        -> Decisions       scheme changes, corrections, withdrawals, payments, account merges
 *                                        -> RestoreStatus   whether the ledger was restored, and has been reconciled since
 *                                        -> Reconciliations approved reconciliation sheets, and the RestoreGap that they are made from
 *                                        -> RestoreOffsets  the only way into the subpackage restore
 *
 *   LedgerState     holds those parts, and writes and reads snapshots of them
 *   LedgerReplay    advances an Accounting through the journal, from nothing or from a stored state
 *   MergedBooks     a second Accounting for a merge-mined coin, fed through MergedJournal
 *   CoinbaseClaims  the accounts that the next coinbase should pay
 * </pre>
 *
 * <p>{@code Accounting.apply} is the only way to change the ledger. A running pool and a replay pass it the same
 * records, and so reach the same state.
 */
@NullMarked
package io.otedama.accounting;

import org.jspecify.annotations.NullMarked;
