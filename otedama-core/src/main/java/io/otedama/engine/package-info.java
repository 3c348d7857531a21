/**
 * Wires the components of the other packages into a running pool. Not exported: applications use {@link
 * io.otedama.Pool}.
 *
 * <pre>
 * PoolLifecycle           the state machine behind Pool
 *   EngineAssembly        creates and starts the components in dependency order
 *     ShutdownSequence    closes them
 *     PoolAccounting      the share pipeline, and a RunningCoin for each coin
 *     JobPublishing, PoolUpstreams, PoolRelay, PoolEarnings, PoolOutcomes, PoolHealthCheck
 *     RunningPool         what a started pool offers: coins, PoolStatistics, LiveControl
 * PoolSetup               the settings and adapters that PoolBuilder has collected
 * </pre>
 *
 * <p>No class refers back to the one that created it.
 */
@NullMarked
package io.otedama.engine;

import org.jspecify.annotations.NullMarked;
