/**
 * A pool on several machines that is struck again and again, to see that it goes on and what it loses.
 *
 * <pre>
 *   DrillCommand --&gt; Drill --strikes--&gt; DrillPool: DemoMember (three processes) + MemberNetwork between them
 *                      \--LeaderMiner--&gt; whoever leads
 *   ShareAudit, PaymentAudit --&gt; Losses
 *   shares, the chain's blocks --&gt; PlainSum --beside the books--&gt; MoneyAudit
 * </pre>
 */
@NullMarked
package io.otedama.pool.drill;

import org.jspecify.annotations.NullMarked;
