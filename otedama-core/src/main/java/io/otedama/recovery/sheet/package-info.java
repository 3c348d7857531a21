/**
 * Reconciles a restored ledger with the period that it lacks: {@code ledger reconcile}. The pool proposes, the operator
 * edits and approves, and the journal gets the approved amounts. Nothing in this package runs during a replay, so a
 * release may improve the proposal. Not exported.
 *
 * <pre>
 *   Reconciler         shows a sheet, or approves it; runs between two payout rounds
 *     RestoredLedger   what each account had            read from accounting.RestoreGap
 *     LostIncome       what the wallet received
 *     BookedIncome     what `payout book` has paid of it
 *     LostSend         what the wallet sent
 *     SheetEdits       what the operator knows
 *     SheetPayments    each transaction's kind, and whose money it paid
 *     Proposal         the pure function that divides the lost income
 *     SheetRows        each SheetAccount's part of it, less what the earlier sheets gave
 *     Sheet            the checks of the rows, and the SheetApproval that books them
 *
 *   SheetApproval -> ReconciliationRecord parts -> accounting.Reconciliations   credits, whole or not at all
 *                                               -> payment.repair.ApprovedBookings   then debits
 * </pre>
 */
@NullMarked
package io.otedama.recovery.sheet;

import org.jspecify.annotations.NullMarked;
