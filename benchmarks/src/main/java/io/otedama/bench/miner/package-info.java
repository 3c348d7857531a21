/**
 * The simulated miner that all benchmark commands use.
 *
 * <p>A {@code Miner} submits shares, matches each response to its share and reports it to a {@code Miner.Listener}.
 * Its {@code ShareSource} mines the shares of an {@code AssignedJob}, or skips hashing if the difficulty is so low
 * that nearly every hash qualifies. Its connection is a {@code V1Socket} or a {@code V2Socket}, which runs on one of
 * the {@code MinerLoops}.
 *
 * <p>It is separate from Otedama's Stratum client because thousands of miners must cost less than the server that they
 * measure: submits are batched into one write, and a job sent to all connections is parsed once.
 */
@NullMarked
package io.otedama.bench.miner;

import org.jspecify.annotations.NullMarked;
