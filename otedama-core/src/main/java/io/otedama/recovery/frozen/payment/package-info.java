/**
 * Infers what a wallet has paid when the journal does not show it, as after the restore of an old copy of the data
 * directory. {@code payout book} uses the same inference for a transaction that the operator made manually. Nothing here
 * signs or broadcasts, and it reaches the payout run only through {@link io.otedama.recovery.frozen.payment.PayoutAccess} and
 * {@link io.otedama.recovery.frozen.payment.Bookings.ChargeWriter}. Not exported.
 *
 * <pre>
 *   Bookings                  whose money did a transaction pay?
 *     -> LaterEarnings        what was earned after it, and so stays owed
 *     -> Booking              what it takes from each balance; Charges and ListedAccounts decide for named accounts
 *     -> OverpaymentRecorder  journals what it paid beyond the balances
 * </pre>
 *
 * <p><b>This package is frozen.</b> An old copy does not show what happened after it was made, so this code has to infer
 * that, and each further inference is another way to pay twice. Correct a wrong result, or reject the case with a
 * message, but add no new inference.
 */
@NullMarked
package io.otedama.recovery.frozen.payment;

import org.jspecify.annotations.NullMarked;
