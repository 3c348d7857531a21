/**
 * The operator's manual entries in a ledger, and the reports on which they are based. Not exported to applications.
 *
 * <p>Each entry is one {@link io.otedama.operator.OperatorAction}, which does not know whether the pool is running:
 *
 * <pre>
 * running pool   Treasury, admin routes ------------------------+
 *                                                               +--&gt; OperatorLedger --&gt; OperatorAction --&gt; CoinLedger
 * stopped pool   OfflineTreasury, commands --&gt; StoredLedger ----+
 * </pre>
 *
 * <p>A {@link io.otedama.operator.PayoutAction} needs the wallet too. On a stopped pool, {@code OfflinePayouts} opens both.
 */
@NullMarked
package io.otedama.operator;

import org.jspecify.annotations.NullMarked;
