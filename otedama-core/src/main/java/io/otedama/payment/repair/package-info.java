/**
 * Compares the journal with the wallet and the chain, and carries out the operator's decisions where they differ. Nothing
 * here signs or broadcasts. It runs on the payment thread. Not exported.
 *
 * <pre>
 *   WalletComparison         holds payouts while one of these finds something:
 *     SendsNotInJournal        the wallet has paid, and the journal does not know   UnjudgedSends, Sightings, HeldSendAdvice
 *     PaymentsNotInWallet      the journal has a payment, and the wallet does not know
 *     BlocksNotInChain         a credited block has left the chain                  CoinbaseReissue
 *     ReceiptsNotInChain       a credited upstream payment has left the chain
 *   SendClassifier           the rules that judge each transaction of the wallet
 *   LateMark                 dates the end of a copy that had run before it was marked
 *   OutsideSendRecorder      journals one that is no payment                        WithdrawalNotes, BookingMatcher
 *   OutsideSendTracker       such a transaction was replaced, or has returned
 *   ConfirmedPaymentCheck    a final payment has left the chain, or a manual one paid less than was booked
 *   OperatorDecisions        payout book, ignore and cancel                         PaymentCanceller
 *   ApprovedBookings         journals the payments of an approved reconciliation sheet
 *   CancelledPaymentGuard    keeps a cancelled payment from confirming beside the next one
 * </pre>
 *
 * <p>What {@code payout book} has to infer about a transaction is in {@code io.otedama.recovery.frozen.payment}, which sees the
 * ledger and the wallet through {@code PayoutRestoreAdapter}.
 */
@NullMarked
package io.otedama.payment.repair;

import org.jspecify.annotations.NullMarked;
