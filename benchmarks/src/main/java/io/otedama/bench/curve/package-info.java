/**
 * A server's saturation curve: how latency and CPU cost change as the load approaches its maximum throughput.
 *
 * <pre>
 *   CurveCommand: connect, saturate, then CurveSteps: so many percent of that, one after the other (load.LoadRun does the work)
 *        `--&gt; JSON file, which --draw reads --&gt; Curve --&gt; CurvePicture: latencies and busy cores, each on a Scale
 * </pre>
 */
@NullMarked
package io.otedama.bench.curve;

import org.jspecify.annotations.NullMarked;
