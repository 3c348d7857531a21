/**
 * The {@code jmh} command, the fixtures that JMH suites share, and the suites that need only public types. A suite that
 * measures package-private code is in the package of that code, in this module.
 *
 * <pre>
 *   JmhCommand --&gt; JMH with CpuTimeProfiler --&gt; JmhScore --&gt; JmhTable: each score beside its baseline
 * </pre>
 *
 * To add a suite, write a public class {@code XBenchmark} that extends {@link io.otedama.bench.jmh.ShortRuns} and has a
 * method {@code baseline…}. List each parameter's smallest value first, because {@code --smoke} uses only that one.
 * Keep the workload realistic: no two shares alike, full payout windows, sizes from {@link
 * io.otedama.bench.jmh.SampleWork}.
 */
@NullMarked
package io.otedama.bench.jmh;

import org.jspecify.annotations.NullMarked;
