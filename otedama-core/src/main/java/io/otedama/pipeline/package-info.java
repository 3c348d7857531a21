/**
 * The share pipeline: an LMAX Disruptor that puts every ledger change into one total order.
 *
 * <pre>
 * PipelineLane (event loops) --- shares ---\        ring buffer of preallocated ShareEvents
 * SharePipeline.publish (others) - records --> [Validate xN] -> [Dedupe -> Journal] -> [Account -> Reply] -> [Publish]
 *                                              expensive        group commit at        one wake-up per
 *                                              algorithms       the end of a batch     loop and batch
 * </pre>
 *
 * <p>With up to four cores, one thread runs all stages from Dedupe to Publish over each batch. With more, each pair of
 * brackets has its own thread, and sequence barriers keep Account behind the journal commit. A stage that throws stops
 * the pool, because continuing could credit shares wrongly.
 */
@NullMarked
package io.otedama.pipeline;

import org.jspecify.annotations.NullMarked;
