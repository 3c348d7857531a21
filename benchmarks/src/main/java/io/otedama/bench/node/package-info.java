/**
 * The one daemon that is not real: the regtest chain with checks off, so that different pools are measured on the same work.
 *
 * <pre>
 *   pool --HTTP--&gt; MockNode -&gt; MockCalls -&gt; regtest.UncheckedChain: the regtest's blocks, templates and calls
 * </pre>
 *
 * Only the socket is its own. The JDK's server, which the regtest chain has, understands no line that ends with a bare line feed, as
 * those of ckpool do, and does not tell when the first byte of a block came.
 */
@NullMarked
package io.otedama.bench.node;

import org.jspecify.annotations.NullMarked;
