/**
 * The one miner that is not real. Every command that needs miners makes them here.
 *
 * <pre>
 *   Miner: submits, and matches each answer to its share --&gt; Miner.Listener
 *     |-- ShareSource: finds the shares of an AssignedJob, or makes them up where every hash is one
 *     `-- MinerSocket: V1Socket or V2Socket, on one of the MinerLoops
 * </pre>
 *
 * It is not the product's client, because thousands of it must cost less than the server that they measure: submits gather in one
 * write, and a job that all connections get is parsed once.
 */
@NullMarked
package io.otedama.bench.miner;

import org.jspecify.annotations.NullMarked;
