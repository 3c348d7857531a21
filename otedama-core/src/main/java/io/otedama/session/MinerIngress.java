package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.job.CustomJobs;
import io.otedama.memory.MemoryBudget;
import io.otedama.security.Guard;
import io.otedama.spi.JobListener;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;

/**
 * The engine's entry point for a protocol front end: it provides jobs, and the lanes through which shares are
 * submitted. Thread-safe.
 */
public interface MinerIngress {
    /**
     * Opens a lane for one event loop. Only that loop's thread may use it.
     *
     * @param replies the queue that receives the verdicts of this lane's shares
     */
    IngressLane openLane(ReplyQueue replies);

    /** Registers a listener that is called on the job thread for every later job. */
    void addJobListener(JobListener listener);

    /** Returns the newest job, or null before the first block template has arrived. */
    @Nullable
    MiningJob currentJob();

    /** Returns the minimum useful capacity of a {@link ReplyQueue}, which is the size of the pipeline's ring buffer. */
    int replyCapacity();

    /** Returns false if no miner may get a longer extranonce2 than usual, as on a pool with upstreams. */
    default boolean allowsWideExtranonces() {
        return true;
    }

    /** Returns false if the pool does not allow version rolling. */
    default boolean allowsVersionRolling() {
        return true;
    }

    /** Returns the factory for miner-selected jobs, or null if this pool does not support job declaration. */
    @Internal
    default @Nullable CustomJobs customJobs() {
        return null;
    }

    /**
     * Returns the pool's abuse protection, which all front ends should share. The default implementation creates a new
     * one with default limits, so call this once.
     */
    @Internal
    default Guard guard() {
        return Guard.withDefaults(clock(), metrics());
    }

    /**
     * Returns the pool's memory budget, to which a front end charges its connections. The default implementation creates a new
     * one, so call this once.
     */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    default MemoryBudget memoryBudget() {
        return MemoryBudget.ofHeap(clock());
    }

    /** Returns the coin family's protocol that replaces Stratum V1, or null on a Bitcoin-like chain. */
    default @Nullable LineProtocol lineProtocol() {
        return null;
    }

    /** Returns the pool's time source, which a front end should use for its timeouts. */
    PoolClock clock();

    /** Returns the sink in which a front end registers its own metrics. */
    MetricsSink metrics();
}
