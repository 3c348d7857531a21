/**
 * Whole-pool measurements in one process, each a {@link io.otedama.bench.cases.CaseCommand} with a JSON result.
 *
 * <p>{@code block} measures the time from a miner's submit of a block until the first byte of {@code submitblock}
 * reaches a mock node, for a pool with a file journal and a block archive. {@code relay} measures the time until a
 * found block reaches the mock node of a peer pool. {@code bandwidth} counts the bytes per share and per job.
 * {@code sessions} measures the resident memory and heap of 100,000 Stratum V1 sessions over in-process channels.
 * {@code restart} starts the pool in a separate process and measures the time to the first share with a full payout
 * window in the journal, and the time until all miners have reconnected after a SIGTERM.
 */
@NullMarked
package io.otedama.bench.cases;

import org.jspecify.annotations.NullMarked;
