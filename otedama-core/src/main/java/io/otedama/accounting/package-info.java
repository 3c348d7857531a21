/**
 * Applies journal records to the books, and decides what each of them posts; {@code ledger} holds the postings. Rank 6.
 *
 * <pre>
 *   journal record --apply--> Accounting -> CreditBook      work per worker
 *                                        -> WorkerAccounts  whose account a worker's shares go to
 *                                        -> ActiveSchemes   the payout scheme in force; its windows read old shares by JournalTail,
 *                                           |                which TailReader fills ahead of time on a thread of its own
 *                                           | ReplacedScheme: one before it that has shares to pay for; PayoutPauses: times without any
 *                                        -> BlockLife       weights (BlockWeigher), then postings, of every block that is not final
 *                                           | LateRounds: blocks that are told late, with the LateWeighing of their own time
 *                                        -> CoinbaseSplits  whom coinbases of recent jobs pay directly
 *                                        -> CarriedDebts    debts that those coinbases pay beside
 *                                        -> Decisions       terms, corrections, payments and joined accounts; refuses what takes more than is owed
 *                                        -> PaymentBook, Ledger
 *   MergedBooks     a second Accounting for a merged coin, which reads the same journal through MergedJournal
 *   CoinbaseClaims  read from the books for the next coinbase: shares and debts, and which of them it pays
 * </pre>
 *
 * <p>{@code apply} is the only entry; live operation and replay call it with the same records and so reach the same state.
 */
@NullMarked
package io.otedama.accounting;

import org.jspecify.annotations.NullMarked;
