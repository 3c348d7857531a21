/**
 * Measures Otedama as the client of upstream pools: the {@code upstream} command.
 *
 * <pre>
 *   ForwardingRun:  miners --V1--&gt; Otedama or the reference translator --V2--&gt; TimingUpstream
 *   FailoverRun:    miners --V1--&gt; Otedama --V1 and V2--&gt; several Otedama processes, killed one by one
 * </pre>
 */
@NullMarked
package io.otedama.bench.upstream;

import org.jspecify.annotations.NullMarked;
