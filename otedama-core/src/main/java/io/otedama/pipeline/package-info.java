/**
 * The Disruptor: everything that changes the books in one order. Rank 7.
 *
 * <pre>
 *   PipelineLane (event loops) --- shares ---\            ring of preallocated ShareEvents
 *   SharePipeline.publish (others) - records --> [Validate xN] -> [Dedupe -> Journal] -> [Account -> Reply] -> [Publish]
 *                                                 expensive        group commit at        one wake-up per
 *                                                 algorithms       the end of a batch     loop and batch
 *
 *   up to 4 cores   one thread runs Dedupe … Publish, stage by stage over each batch
 *   more cores      one thread per pair of brackets; the ring's barriers keep Account behind the commit
 * </pre>
 *
 * <p>Validate hashes shares together once a {@link io.otedama.pipeline.HashTrial} has found that quicker.
 *
 * <p>Each stage is a class, and a {@code StageGroup} runs several of them on one thread. A stage that throws stops the pool, which could
 * credit shares wrongly if it went on.
 */
@NullMarked
package io.otedama.pipeline;

import org.jspecify.annotations.NullMarked;
