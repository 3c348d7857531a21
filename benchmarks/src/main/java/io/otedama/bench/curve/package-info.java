/**
 * A server's saturation curve: how latency and CPU cost change as the load approaches its maximum throughput.
 *
 * <p>{@code CurveCommand} finds the server's maximum throughput and then, using {@code LoadRun}, applies each
 * percentage of it that {@code CurveSteps} lists. The results go to a JSON file, which {@code --draw} can read later.
 * {@code Curve} extracts the values, and {@code CurveChart} draws the latencies and the busy CPU cores.
 */
@NullMarked
package io.otedama.bench.curve;

import org.jspecify.annotations.NullMarked;
