/**
 * The JMH suites whose figures the manual uses, and the command {@code jmh} that runs them.
 *
 * <pre>
 *   JmhCommand --&gt; JMH with CpuTimeProfiler --&gt; JmhScore --&gt; JmhTable: each score beside its baseline
 * </pre>
 *
 * To add a suite, write a public class {@code XBenchmark} here, with a method {@code baseline…}. Its parameters name their smallest
 * value first, for {@code --smoke}. Do what a pool does: no two shares alike, windows full, sizes from {@link
 * io.otedama.bench.jmh.SampleWork}.
 */
@NullMarked
package io.otedama.bench.jmh;

import org.jspecify.annotations.NullMarked;
