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
 *   PayoutRounds       decides when to pay    RunSchedule, WalletReadiness, PaymentPlanner, PayoutQueue
 *   PaymentMaker       signs and journals     BatchSearch, OtherPayers, ReservedUtxos
 *   PaymentSettlement  tracks open payments   PaymentVersions (RBF), ConfirmedPaymentCheck (reorganisations)
 *   BroadcastCheck     guards each broadcast  SendsNotInJournal, WithdrawalNotes, PaymentsNotInWallet, BlocksNotInChain
 *   OperatorDecisions  book, ignore, cancel   PaymentCanceller, CancelledPaymentGuard, DryRun
 *   PaymentContext     shared by all of them  the wallet, the chain, the policy, PaymentLedger and LedgerHistory
 * </pre>
 *
 * <p>{@code BroadcastCheck} blocks every broadcast while the wallet and the journal disagree about who has been paid.
 * {@link io.otedama.payment.HandPayments} records manual payments. What has to be inferred about a transaction that the
 * journal lacks, as after the restore of an old copy, is in the subpackage {@code restore}.
 */
@NullMarked
package io.otedama.payment;

import org.jspecify.annotations.NullMarked;
