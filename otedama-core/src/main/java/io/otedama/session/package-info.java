/**
 * Miner sessions, workers and vardiff, and the interfaces through which protocol front ends reach the engine.
 * May depend on {@code share}, {@code job} and the layers below.
 *
 * <pre>
 *   front end (one event loop)                       engine
 *     IngressLane.connect(MinerConnection, PortDifficulty) -> MinerSession (extranonce1, client class, workers, owner,
 *                                                                     vardiff, version mask)
 *     IngressLane.submit(session, ShareSubmission) -> cheap algorithms: validated here -> ring
 *     ReplyQueue.drain()  &lt;-------------------------- Reply stage: one wake-up per batch
 *        -> MinerConnection.onVerdict(token, verdict)
 *     JobListener.onJob(job) &lt;----------------------- job thread
 *        -> MinerSession.assign(job): sets the target, reports a change
 *     SessionKeeper                                    WorkerTable &lt;-> SessionStore: persists workers across restarts
 * </pre>
 *
 * <p>A session, its lane and the consumer side of its reply queue are confined to one event loop, which they never block.
 */
@NullMarked
package io.otedama.session;

import org.jspecify.annotations.NullMarked;
