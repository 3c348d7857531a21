/**
 * A whole pool for your own tests: daemon, pool and miners in one JVM, over loopback sockets.
 *
 * <pre>
 *   PoolExtension    gives a JUnit 5 test its TestPool, and closes it
 *   TestPool         RegtestChain -- RegtestServer -- Pool -- StratumServer
 *   TestMiner        solves one share or one block for each call, so that a test knows what was mined
 * </pre>
 */
@NullMarked
package io.otedama.test;

import org.jspecify.annotations.NullMarked;
