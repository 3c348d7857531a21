/**
 * The load generator: any number of miners against any Stratum server.
 *
 * <p>{@code LoadCommand} and {@code TipCommand} read their options into a {@code LoadPlan}. A {@code LoadRun}
 * executes it: it connects, mines shares in advance, measures, runs connection storms and closes. Each thread has one
 * {@code LoadLoop}, which paces its miners and keeps counters and histograms. Each {@code Miner} finds shares,
 * submits them and reports the responses. The data of {@code Measurement}, {@code FanoutLog} and
 * {@code ServerProcess} form a {@code BenchResult}, which is printed as a table and saved as JSON for comparisons.
 */
@NullMarked
package io.otedama.bench.load;

import org.jspecify.annotations.NullMarked;
