package io.otedama.stratum.loop;

import io.otedama.session.MinerSession;
import io.otedama.spi.MiningJob;

/** A job as one protocol sends it, shared by all connections. Any thread that holds a reference. */
public interface LoopJob {
    MiningJob job();

    /** One more user of what was encoded beforehand, if anything was. */
    default void hold() {}

    /** One user less. */
    default void letGo() {}

    /** False for a job that only those want whose difficulty is about to change. */
    default boolean isForEverybody() {
        return job().purpose() != MiningJob.Purpose.REDIFFICULTY;
    }

    default boolean isNewBlock() {
        return job().purpose() == MiningJob.Purpose.NEW_BLOCK;
    }

    /** @param lastJob number of the last job that the session was sent */
    default boolean isWantedBy(MinerSession session, long lastJob) {
        return job().number() > lastJob && (isForEverybody() || session.hasPendingDifficulty());
    }
}
