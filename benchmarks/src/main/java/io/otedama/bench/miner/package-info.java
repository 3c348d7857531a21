/**
 * The simulated miner that all benchmark commands use.
 *
 * <pre>
 *   Miner: submits, and matches each answer to its share --&gt; Miner.Listener
 *     |-- ShareSource: finds the shares of an AssignedJob, or makes them up where every hash is one
 *     `-- MinerSocket: V1Socket or V2Socket, on one of the MinerLoops
 * </pre>
 *
 * <p>It is separate from Otedama's Stratum client because thousands of miners must cost less than the server that they
 * measure: submits are batched into one write, and a job sent to all connections is parsed once.
 */
@NullMarked
package io.otedama.bench.miner;

import org.jspecify.annotations.NullMarked;
