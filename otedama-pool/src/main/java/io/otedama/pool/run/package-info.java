/**
 * Assembles a pool from its settings and runs it until it is stopped.
 *
 * <p>{@code PoolAssembly} builds the pool, its Stratum server, its HTTP gateway and its federation from
 * {@code PoolSettings}. {@code PoolRun} then runs them, which ends in an exit code. In a high-availability cluster,
 * {@code ClusterNode} assembles a new pool each time this node becomes the leader, and {@code FollowerStatus} reports
 * the node's status in between.
 */
@NullMarked
package io.otedama.pool.run;

import org.jspecify.annotations.NullMarked;
