package io.otedama.pool.settings;

import io.otedama.internal.ExplicitValues;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.stratum.StratumConfig;

/**
 * The values of {@code size}: how many miners the pool's buffers and threads are dimensioned for. The start script
 * reads the same setting to choose the JVM options.
 */
public enum PoolSize {
    /** A home pool of up to about a hundred miners. It uses less memory and CPU time, but has less headroom. */
    SMALL,

    /** A pool of any size. */
    STANDARD;

    private static final int SMALL_RING_SIZE = 1_024;
    private static final int SMALL_DUPLICATE_CAPACITY = 4_096;

    /** Returns the defaults of the {@code pipeline} section. */
    PipelineConfig pipeline(PipelineConfig standard) {
        return this == STANDARD
                ? standard
                : ExplicitValues.none(standard.withRingSize(SMALL_RING_SIZE)
                        .withValidators(1)
                        .withDuplicates(SMALL_DUPLICATE_CAPACITY, standard.maxSharesPerBlock()));
    }

    /** Sets the number of the Stratum server's threads. */
    public StratumConfig.Builder applyTo(StratumConfig.Builder server) {
        return this == STANDARD ? server : server.eventLoops(1).acceptThreads(1);
    }
}
