/**
 * Turns journal records into rows for a {@code QueryStore}, so that a question need not read the journal. Rank 8. Not exported.
 *
 * <pre>
 *   record -> StoreProjection -> BlockRows, PaymentRows, RoundRows -> StoreBatch
 *   store  -> StoreContent &lt;- BatchRows: what differs first
 * </pre>
 */
@NullMarked
package io.otedama.history;

import org.jspecify.annotations.NullMarked;
