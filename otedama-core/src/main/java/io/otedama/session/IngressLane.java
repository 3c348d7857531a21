package io.otedama.session;

import io.otedama.share.ShareVerdict;
import org.jspecify.annotations.Nullable;

/** One event loop's handle for opening sessions and submitting shares to the engine. Never blocks. Not thread-safe. */
public interface IngressLane extends AutoCloseable {
    /** Opens a session with the pool's difficulty settings. */
    default @Nullable MinerSession connect(MinerConnection connection) {
        return connect(connection, PortDifficulty.POOL);
    }

    /**
     * Opens a session with a unique extranonce1.
     *
     * @param port the difficulty settings of the port that the miner connected to
     * @return null if the extranonce space is exhausted or the pool is stopping; reject the connection then
     */
    @Nullable
    MinerSession connect(MinerConnection connection, PortDifficulty port);

    /** Closes a session. Its extranonce1 is not reused while any live job could be solved with it. */
    void disconnect(MinerSession session);

    /**
     * Validates a share or queues it for validation. If the algorithm is validated on this lane, a hash that meets the
     * network target is submitted as a block whatever the verdict.
     *
     * @param submission read only during the call
     * @return a final verdict, or {@link ShareVerdict#PENDING} if it will arrive through the reply queue. After
     *     PENDING check {@link MinerSession#isParked()}: if true, the ring buffer was full and the session holds the
     *     share, so stop reading the connection until {@link #retryParked} returns true
     */
    ShareVerdict submit(MinerSession session, ShareSubmission submission);

    /**
     * Checks whether a banned worker's share solves a block, which is then submitted with that worker as its finder.
     * The share earns no credit. Does nothing for algorithms that are expensive to hash.
     *
     * @param submission read only during the call
     */
    default void tryAsBlock(MinerSession session, ShareSubmission submission) {}

    /**
     * Starts a batch: shares submitted from now on may be held until {@link #endTurn} and then processed together.
     * Optional; without it each share is published separately.
     */
    default void beginTurn() {}

    /** Ends the batch. Must follow {@link #beginTurn} promptly, because other lanes' shares may wait for it too. */
    default void endTurn() {}

    /**
     * Retries publishing a parked share to the ring buffer.
     *
     * @return true if it was published, so that reading from the connection may resume
     */
    boolean retryParked(MinerSession session);

    /** Ends this lane, and abandons the shares that are still parked. */
    @Override
    void close();
}
