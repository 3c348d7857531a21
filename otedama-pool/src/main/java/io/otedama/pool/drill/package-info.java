/**
 * The {@code drill} command: injects faults into a local high-availability cluster, measures each failover and audits
 * shares and payments afterwards.
 *
 * <pre>
 *   DrillCommand --&gt; Drill --a fault--&gt; DrillPool: DemoClusterNode (three processes) + ClusterNetwork between them
 *                      \--LeaderMiner--&gt; the current leader
 *   ShareAudit, PaymentAudit --&gt; Losses
 *   shares, the chain's blocks --&gt; PlainSum --compared with the ledger--&gt; MoneyAudit
 * </pre>
 */
@NullMarked
package io.otedama.pool.drill;

import org.jspecify.annotations.NullMarked;
