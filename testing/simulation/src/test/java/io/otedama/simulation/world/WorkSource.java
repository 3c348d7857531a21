package io.otedama.simulation.world;

import io.otedama.simulation.world.MinerConnection.Job;
import java.util.List;

/** Where a job comes from, and what becomes of its shares: the pool's own chains, or an upstream pool. */
public interface WorkSource {
    boolean hasIssued(Job job);

    /** Returns whether the source can supply work on the best tip right now. */
    boolean isWorking();

    /** Returns whether a job on the primary chain's tip is up to date in every other respect. */
    default boolean isCurrent(Job job) {
        return true;
    }

    /** Returns the work of each target, besides the share's own, that decides what a share of this job does. */
    List<Long> targets(Job job);

    /** Returns the most luck that a share of this job may have. */
    default long mostLuck() {
        return Long.MAX_VALUE;
    }

    /** Records a share that the pool has acknowledged, and returns the work that will earn its miner money. */
    long onAccepted(Miner miner, Job job, LuckBand band);

    /** Records a valid share that the pool could not credit, for example because its duplicate filter was full. */
    default void onUncredited(Miner miner, Job job, LuckBand band) {}

    /** Waits until an accepted share has reached this source, if the pool forwards it. */
    default void awaitForwarding(Job job, LuckBand band) {}
}
