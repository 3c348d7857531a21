/**
 * The saturation curve of a server: how long answers take, and what they cost, the closer it comes to all that it can do.
 *
 * <pre>
 *   CurveCommand: connect, saturate, then CurveSteps: so many percent of that, one after the other (load.LoadRun does the work)
 *        `--&gt; JSON file, which --draw reads --&gt; Curve --&gt; CurvePicture: latencies and busy cores, each on a Scale
 * </pre>
 */
@NullMarked
package io.otedama.bench.curve;

import org.jspecify.annotations.NullMarked;
