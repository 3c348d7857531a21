/**
 * Turns journal records into rows for a {@code QueryStore}, so that a question need not read the journal. Rank 8. Not exported.
 *
 * <pre>
 *   StoreFollower     reads the journal on a thread of its own, and gives the store one StoreBatch after the other
 *   StoreProjection   applies each record to books of its own; BlockRows, PaymentRows and RoundRows note what it changed
 *   StoreComparison   finds the first difference between the StoreContent of a store and that of the journal
 * </pre>
 *
 * <p>Applications call them by {@code StoreProjector} and {@code StoreAudit}.
 */
@NullMarked
package io.otedama.history;

import org.jspecify.annotations.NullMarked;
