/**
 * The parts of the ledger that act only after an old copy of the data directory has been restored. They keep credits
 * that the wallet has already paid from being paid again. {@code RestoreOffsets} in {@code accounting} owns them,
 * and no other class may use them. Not exported.
 *
 * <pre>
 *   Overpayments       what booked payments paid beyond the balances; offsets the credits that are made again
 *   OffsetPlan         computes, for Overpayments, whose credits an excess is taken from
 *   RepeatedTransfers  offsets such credits of a named account when they are transferred to its addresses
 *   LateOffsets, DoubledCredits   what the operator should check, for the health report
 * </pre>
 *
 * <p><b>This package is frozen.</b> An old copy does not show what happened after it was made, so this code has to infer
 * that, and each further inference is another way to pay twice. Correct a wrong result, or reject the case with a
 * message, but add no new inference. Old journals must also replay to the same state.
 */
@NullMarked
package io.otedama.recovery.frozen.accounting;

import org.jspecify.annotations.NullMarked;
