/**
 * A complete pool for your own tests: a regtest node, a pool and miners in one JVM, connected over loopback sockets.
 *
 * <pre>
 *   PoolExtension    injects a TestPool into a JUnit test, and closes it
 *   TestPool         RegtestChain -- RegtestServer -- Pool -- StratumServer
 *   TestMiner        mines shares or blocks on demand, so that a test knows exactly what was mined
 * </pre>
 */
@NullMarked
package io.otedama.test;

import org.jspecify.annotations.NullMarked;
