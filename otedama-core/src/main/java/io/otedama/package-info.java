/**
 * Start with {@code Otedama.builder()} in {@code otedama-pool}, which creates a complete pool. This package has the engine inside
 * it, {@link io.otedama.Pool}, which you can also assemble yourself, and the types that both return. The {@code Offline}
 * classes and the audits work on a pool's stored data without running it.
 *
 * <h2>Implementation</h2>
 *
 * <pre>
 * Pool.builder().node(…).payoutAddress(…).frontEnd(…).build()
 *
 * CoinNode --templates--> TemplateFollower --> JobTable, ring buffer, front ends
 * front ends --shares--> ring buffer --> journal --> ledger --> responses
 *            \-blocks--> BlockSubmission --> every node; BlockTracker --> ring buffer
 * journal --> StoreProjector --> QueryStore --> Pool.query()
 *         \-> OfflineLedger, LedgerAudit, StoreAudit: recompute and verify the ledger
 *         \-> OfflinePayouts, OfflineHandPayments, OfflineCorrections: update it while the pool is stopped
 * </pre>
 *
 * <p>This package holds only API: values, and thin facades over the unexported packages {@code engine}, {@code
 * operator} and {@code offline}.
 */
@NullMarked
package io.otedama;

import org.jspecify.annotations.NullMarked;
