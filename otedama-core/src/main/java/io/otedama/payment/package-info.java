/**
 * Pays miners what the ledger owes them. The schemes in {@code io.otedama.payout} decide the amounts; this package
 * turns balances into transactions and tracks them until they are final. {@link io.otedama.payment.PayoutRun} is the
 * entry point and does all of this on one thread.
 *
 * <h2>Implementation</h2>
 *
 * <p>A payment is journaled with its complete signed transaction before it is broadcast:
 *
 * <pre>
 *   prepare and lock UTXOs -> BroadcastCheck -> INTENT (durable) -> broadcast -> BROADCAST -> CONFIRMED
 * </pre>
 *
 * <p>After a crash at any point, the next round finds the payment in the ledger and can only rebroadcast the same
 * bytes, which the chain accepts once. A fee bump adds another <em>version</em> that shares an input with the others,
 * so at most one of them confirms. A payment is final when it has enough confirmations on the branch that the pool
 * mines.
 *
 * <pre>
 *   PayoutRounds       decides when to pay    RunSchedule, WalletReadiness, OperatorHold, BoundApproval
 *   PaymentPlanner     decides whom to pay    Payables, Standing, Split, PayoutQueue
 *   PaymentMaker       signs and journals     BatchSearch, OtherPayers, ReservedUtxos
 *   BroadcastCheck     guards each broadcast  WriteAhead
 *   PaymentSettlement  tracks open payments   PaymentVersions (RBF)
 * </pre>
 *
 * <p>{@code BroadcastCheck} blocks every broadcast while the wallet and the journal disagree about who has been paid.
 * That comparison, and the commands that repair a difference, are in the subpackage {@code repair}. {@code PayoutParts}
 * connects it to this package, and {@code DryRun} previews its commands. Both packages reach the wallet and the ledger
 * through the subpackage {@code context}. {@link io.otedama.payment.HandPayments} records manual payments.
 */
@NullMarked
package io.otedama.payment;

import org.jspecify.annotations.NullMarked;
