/**
 * The one daemon that is not real: a scripted Bitcoin Core, so that different pools are measured on the same work.
 *
 * <pre>
 *   pool --HTTP--&gt; MockNode -&gt; MockCalls -&gt; MockChain: tip, template -&gt; MockPayments
 * </pre>
 *
 * It speaks the JSON-RPC of the regtest chain, but keeps no block and judges none. A chain that did would take processor time and memory
 * from the pool that is measured beside it.
 */
@NullMarked
package io.otedama.bench.node;

import org.jspecify.annotations.NullMarked;
