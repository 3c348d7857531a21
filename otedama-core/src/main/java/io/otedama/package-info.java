/**
 * The front door: build a pool, start it, look at it, close it.
 *
 * <pre>
 *   Pool.builder().node(…).payoutAddress(…).frontEnd(…).build()      PoolConfig: its plain values, and what is wrong with them
 *
 *   CoinNode --templates--> TemplateFollower --> JobTable, ring, front ends
 *   front ends --shares--> lanes --> ring --> journal --> books --> replies
 *                            \-- blocks --> BlockSubmission --> every node; BlockTracker --> ring
 *   journal --> StoreProjector, StoreAudit: books of their own --> QueryStore --> Pool.query()
 *          \-> OfflineLedger, LedgerAudit: the books once more, for commands and audits; OfflinePayouts: pays from them;
 *             OfflineHandPayments: books what was paid without them
 * </pre>
 *
 * <p>{@code Pool} guards the life cycle. {@code PoolParts} makes, starts and closes the parts; its start returns a {@code RunningPool}, which
 * answers questions. {@code PoolBooks} opens the books of every coin.
 */
@NullMarked
package io.otedama;

import org.jspecify.annotations.NullMarked;
