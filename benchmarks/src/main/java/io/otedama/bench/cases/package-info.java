/**
 * Whole-pool measurements in one process, each a {@link io.otedama.bench.cases.CaseCommand} with a JSON result.
 *
 * <pre>
 *   block      miner --Stratum--&gt; Pool (file journal, block archive) --submitblock--&gt; MockNode     first byte, ns
 *   relay      the same from a pool to another one's MockNode
 *   bandwidth  miners --CountingRelay--&gt; Pool                                                       bytes of a share, a job
 *   sessions   100,000 local channels --&gt; V1 sessions --&gt; Pool                                   resident memory, heap
 *   restart    journal of a full window --&gt; Pool in a process of its own                         time to the first share
 *              miners --&gt; runnable pool --SIGTERM--&gt; the next one                                 time until all are back
 * </pre>
 */
@NullMarked
package io.otedama.bench.cases;

import org.jspecify.annotations.NullMarked;
