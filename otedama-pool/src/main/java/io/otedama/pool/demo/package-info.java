/**
 * The {@code demo} command: a pool that needs no node. It runs a regtest chain in this JVM, the pool, and CPU miners
 * that connect over TCP.
 *
 * <pre>
 *   DemoCommand --&gt; DemoSettings --&gt; a DemoRun:
 *     Demo             one pool: DemoMiners --&gt; PoolAssembly --&gt; DemoChain, on a DemoDaemon
 *     DemoFederation   several DemoPool, each on a chain of its own
 *     DemoCluster      one pool in several processes, each a DemoClusterNode
 * </pre>
 */
@NullMarked
package io.otedama.pool.demo;

import org.jspecify.annotations.NullMarked;
