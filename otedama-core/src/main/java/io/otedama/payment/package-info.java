/**
 * Pays miners: what is due, in which transactions, and what became of each. Rank 8, above the pipeline, because every step is a
 * journal record. {@code PayoutRun} has one thread of its own; {@code PaymentPlanner} runs on the thread of the books.
 *
 * <pre>
 *   every round    books: open payments ──> lock inputs, ask for every transaction ──> confirmed | broadcast again | conflict
 *   when it is due, and nothing is in doubt
 *                  books: payable ──> PaymentPlanner ──> PayoutPlan: batches, and who is left out and why
 *   per batch      prepare ──> SendGate ──> INTENT, durable ──> broadcast ──> BROADCAST ──> … CONFIRMED
 *                     │                        │                    │
 *   it breaks here    nothing sent             ask the books        ask the chain; SendGate; the same bytes again
 * </pre>
 *
 * <p>{@code SendGate} lets nothing out, new or sent again, while the wallet may have paid somebody without the books' knowledge.
 *
 * <p>The intent holds the whole signed transaction. So whatever dies when, the next round finds it in the books and can only
 * send the very same bytes, which the chain takes once. {@code Finality} says when a payment is over: the wallet counts the blocks, and
 * the pool's nodes know the branch. {@code LostPayments} opens it again when a reorganisation undoes it later.
 *
 * <p>{@code HandPayments} books what an operator paid without a wallet, for a pool that does not run.
 */
@NullMarked
package io.otedama.payment;

import org.jspecify.annotations.NullMarked;
