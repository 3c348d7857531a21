/**
 * Compares one coin's ledger with its wallet, in both directions. It never holds a payment. Not exported.
 *
 * <pre>
 *   FundsAudit -&gt; Liabilities      what the ledger says that the wallet must hold
 *              -&gt; RewardArrivals   rewards of the ledger that the wallet lacks
 *              -&gt; Surplus          what an operator's deposit or correction may use
 *              -&gt; RewardScan       rewards of this pool that the ledger lacks -&gt; pool:unassigned
 *              -&gt; SendWatch        transactions that the pool did not make -&gt; Outflows
 *              -&gt; UnseenSweep      the fee of a change of wallet that no running pool has seen
 *              -&gt; NewLedgerCheck   payments or rewards from before this ledger began
 * </pre>
 *
 * <p>The audit runs on the payment thread, between two rounds, at startup and whenever the outcome checks ask for it.
 */
@NullMarked
package io.otedama.funds;

import org.jspecify.annotations.NullMarked;
