package io.otedama.stratum.loop;

import io.netty.util.AbstractReferenceCounted;
import io.otedama.session.MinerSession;
import io.otedama.spi.MiningJob;

/**
 * A job that is being broadcast to all connections of one protocol. Reference-counted, because it may hold pre-encoded
 * buffers; usable by any thread that holds a reference.
 */
public class LoopJob extends AbstractReferenceCounted {
    private final MiningJob job;

    public LoopJob(MiningJob job) {
        this.job = job;
    }

    public final MiningJob job() {
        return job;
    }

    @Override
    protected void deallocate() {}

    @Override
    public final LoopJob touch(Object hint) {
        return this;
    }

    /** Returns false for a job that is only for sessions with a pending difficulty change. */
    public final boolean isForAllSessions() {
        return job.purpose() != MiningJob.Purpose.REDIFFICULTY;
    }

    public final boolean isNewBlock() {
        return job.purpose() == MiningJob.Purpose.NEW_BLOCK;
    }

    /**
     * Returns whether this job should be sent to the session.
     *
     * @param lastJobNumber the number of the last job sent to the session
     */
    public final boolean isWantedBy(MinerSession session, long lastJobNumber) {
        return job.number() > lastJobNumber && (isForAllSessions() || session.hasPendingDifficulty());
    }
}
