/**
 * A whole pool without a coin daemon: a chain in this JVM, the pool, and CPU miners that reach it over TCP.
 *
 * <pre>
 *   DemoCommand --&gt; DemoSettings --&gt; Demo: DemoChain + PoolAssembly + DemoMiners
 *                              \--&gt; DemoFederation: several DemoPool on one chain
 * </pre>
 */
@NullMarked
package io.otedama.pool.demo;

import org.jspecify.annotations.NullMarked;
