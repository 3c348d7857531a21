/**
 * Recovery of a ledger that was restored from an old copy of the data directory. Not exported.
 *
 * <pre>
 *   sheet     ledger reconcile: proposes the amounts that the operator approves
 *   frozen    the deprecated procedure and its inferences, by the package that calls them
 * </pre>
 *
 * <p>The decisions are made here. Three other places take part, as they do in every feature:
 *
 * <ul>
 *   <li>{@code accounting} replays the records: {@code RestoreHistory}, {@code RestoreGap} and {@code Reconciliations}.
 *   <li>{@code operator} has the actions: {@code ReconcileAction} and {@code CloseRestoreAction}.
 *   <li>{@code engine.RestoreWatch} opens a restore at startup, and reports it in health.
 * </ul>
 *
 * <p>Copying the files back is the job of {@code io.otedama.pool.backup}.
 */
@NullMarked
package io.otedama.recovery;

import org.jspecify.annotations.NullMarked;
