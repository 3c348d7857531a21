/**
 * The load generator: any number of miners against any Stratum server.
 *
 * <pre>
 *   LoadCommand, TipCommand -> LoadPlan -> LoadRun: connect, premine, measure, storm, close
 *                                |
 *                    one LoadLoop per thread: pace, tallies, histograms
 *                                |
 *                    miner.Miner: finds shares, submits them, reports each response
 *   Measurement, FanoutLog, ServerProcess -> BenchResult: a table for people, JSON for comparisons
 * </pre>
 */
@NullMarked
package io.otedama.bench.load;

import org.jspecify.annotations.NullMarked;
