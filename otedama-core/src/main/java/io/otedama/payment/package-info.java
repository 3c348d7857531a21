/**
 * Sends miners what the books owe them; how much that is, the schemes of {@code payout} decide. Rank 8, above the pipeline, because every
 * step is a journal record. {@code PayoutRun} has one thread of its own; {@code PaymentPlanner} runs on the thread of the books.
 *
 * <pre>
 *   every round    books: open payments ──> lock inputs, ask for every transaction ──> confirmed | broadcast again | conflict
 *   when it is due, and nothing is in doubt
 *                  books: payable ──> PaymentPlanner ──> PayoutPlan: batches, and who is left out and why
 *   per batch      prepare ──> BroadcastCheck ──> INTENT, durable ──> broadcast ──> BROADCAST ──> … CONFIRMED
 *                     │                              │                    │
 *   it breaks here    nothing sent                   ask the books        ask the chain; BroadcastCheck; the same bytes again
 * </pre>
 *
 * <p>All parts work with one {@code PaymentContext}: wallet, chain, policy, and the {@code PaymentLedger} that reads and writes the books.
 * Each makes the parts below it.
 *
 * <pre>
 *   PayoutRounds        decides when to pay        PaymentMaker makes new payments; OtherPayers waits for others on the wallet
 *   PaymentSettlement   follows open payments      PaymentVersions raises fees; FinalPayments looks again at those that are over
 *   BroadcastCheck      allows each broadcast      UnbookedTransactions and LostBlocks find what forbids it
 *                                                  ReservedCoins gives back the coins of what is not written down
 *   OperatorDecisions   books, ignores, cancels
 * </pre>
 *
 * <p>{@code BroadcastCheck} lets nothing out, new or sent again, while the wallet may have paid somebody without the books' knowledge.
 *
 * <p>The intent holds the whole signed transaction. So whatever dies when, the next round finds it in the books and can only
 * send the very same bytes, which the chain takes once. A payment is over when the wallet counts enough blocks, and the pool's nodes
 * have that branch.
 *
 * <p>{@code HandPayments} books what an operator paid without a wallet, for a pool that does not run. Where a wallet later
 * shows less, that is a {@code WrongBooking}.
 */
@NullMarked
package io.otedama.payment;

import org.jspecify.annotations.NullMarked;
