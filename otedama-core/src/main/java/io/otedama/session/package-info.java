/**
 * Miner sessions, workers and vardiff, and the interfaces through which protocol front ends reach the engine.
 * May depend on {@code share}, {@code job} and the layers below.
 *
 * <p>A front end interacts with the engine as follows:
 *
 * <ul>
 *   <li>{@code IngressLane.connect} creates a {@code MinerSession}, which holds the extranonce1, client class, workers,
 *       owner, vardiff state and version mask.
 *   <li>{@code IngressLane.submit} puts a share into the pipeline's ring buffer, after validating it on the event loop
 *       if the algorithm is cheap.
 *   <li>The pipeline wakes the event loop once per batch. {@code ReplyQueue.drain} then passes each verdict to {@code
 *       MinerConnection.onVerdict}.
 *   <li>The job thread calls {@code JobListener.onJob}. The front end then calls {@code MinerSession.assign}, which
 *       sets the share target and reports whether it changed.
 * </ul>
 *
 * <p>A session, its lane and the consumer side of its reply queue are confined to one event loop, which they never
 * block.
 *
 * <h2>Implementation</h2>
 *
 * <p>{@code SessionKeeper} saves the {@code WorkerTable} in a {@code SessionStore} and restores it after a restart.
 * {@code MemoryPrices} has what sessions, workers and names are charged to the memory budget.
 */
@NullMarked
package io.otedama.session;

import org.jspecify.annotations.NullMarked;
