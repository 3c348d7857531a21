/**
 * Projects journal records into the rows of a {@code QueryStore}, so that queries need not read the journal.
 * Not exported; applications use {@code StoreProjector} and {@code StoreAudit}.
 *
 * <pre>
 *   StoreFollower     tails the journal on its own thread and writes one StoreBatch at a time
 *   StoreProjection   applies each record to a private ledger; BlockRows, PaymentRows, RoundRows,
 *                     TransferRows and StatementEntries collect the rows that it changed
 *   FeedEntries       turns the same postings into the entries of the ledger feed
 *   StoreComparison   finds the first difference between the StoreContent of a store and that of the journal
 * </pre>
 */
@NullMarked
package io.otedama.history;

import org.jspecify.annotations.NullMarked;
