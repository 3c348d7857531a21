/**
 * The mock daemon: the regtest chain without validation, so that different pools can be measured on the same templates.
 *
 * <pre>
 *   pool --HTTP--&gt; MockNode -&gt; MockCalls -&gt; regtest.UncheckedChain: the regtest's blocks, templates and calls
 * </pre>
 *
 * <p>Only the HTTP server is specific to it. The JDK's server, which the regtest chain uses, rejects ckpool's lines,
 * which end with a bare line feed, and does not report when the first byte of a block arrived.
 */
@NullMarked
package io.otedama.bench.node;

import org.jspecify.annotations.NullMarked;
