package io.otedama.pipeline;

import com.lmax.disruptor.BusySpinWaitStrategy;
import com.lmax.disruptor.SleepingWaitStrategy;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.otedama.internal.ConfigChecks;

/**
 * Shape of the pipeline.
 *
 * @param ringSize slots, a power of two; about 400 bytes each
 * @param waitMode how stage threads wait for work
 * @param validators threads that check shares of expensive algorithms
 * @param stageThreads 1: one thread runs every stage behind validation; 3: one for each pair
 * @param duplicateCapacity shares per previous block that the duplicate filter holds without growing
 * @param maxSharesPerBlock shares per previous block that are credited; one more is refused with an error
 * @param maxBatch shares that one write to the journal takes at most. More are better for a journal whose writes cost much, such as one that
 *     several machines keep; the slowest answers take longer
 */
public record PipelineConfig(
        int ringSize,
        WaitMode waitMode,
        int validators,
        int stageThreads,
        int duplicateCapacity,
        int maxSharesPerBlock,
        int maxBatch) {
    /** The default of {@link #maxBatch}: a commit never waits for a whole ring. */
    public static final int MAX_BATCH = 512;

    private static final int FEW_CORES = 4;
    private static final int MANY_CORES = 16;

    /** How a thread waits. */
    public enum WaitMode {
        /** Sleeps on a lock: kindest to shared machines. */
        BLOCKING,
        /** Spins, yields, then naps about 100 µs. */
        SLEEPING,
        /** Spins and yields: uses a core even when idle. */
        YIELDING,
        /** Spins: only with cores to spare. */
        BUSY_SPIN;

        WaitStrategy newStrategy() {
            return switch (this) {
                case BLOCKING -> new PatientWaitStrategy();
                case SLEEPING -> new SleepingWaitStrategy();
                case YIELDING -> new YieldingWaitStrategy();
                case BUSY_SPIN -> new BusySpinWaitStrategy();
            };
        }
    }

    public PipelineConfig {
        ConfigChecks checks = new ConfigChecks("pipeline.");
        checks.powerOfTwo("ringSize", ringSize, 64, 1 << 20);
        checks.range("validators", validators, 1, 256);
        checks.require(stageThreads == 1 || stageThreads == 3, "stageThreads", "is " + stageThreads, "Use 1 or 3");
        checks.range("maxSharesPerBlock", maxSharesPerBlock, 1, 1 << 28);
        checks.require(
                duplicateCapacity >= 0 && maxSharesPerBlock >= duplicateCapacity,
                "maxSharesPerBlock",
                maxSharesPerBlock + " with " + duplicateCapacity + " at the start is not possible",
                "Use at least duplicateCapacity, and 0 or more for that");
        checks.range("maxBatch", maxBatch, 1, 1 << 16);
        checks.throwIfAny();
    }

    /** With the default {@link #maxBatch}. */
    public PipelineConfig(
            int ringSize,
            WaitMode waitMode,
            int validators,
            int stageThreads,
            int duplicateCapacity,
            int maxSharesPerBlock) {
        this(ringSize, waitMode, validators, stageThreads, duplicateCapacity, maxSharesPerBlock, MAX_BATCH);
    }

    /** Defaults for a machine with that many cores. */
    public static PipelineConfig forCores(int cores) {
        int validators = Math.max(1, Math.min(cores - 1, 16));
        int stages = cores <= FEW_CORES ? 1 : 3;
        WaitMode wait = cores < MANY_CORES ? WaitMode.BLOCKING : WaitMode.YIELDING;
        return new PipelineConfig(1 << 13, wait, validators, stages, 1 << 16, 1 << 24);
    }

    public PipelineConfig withRingSize(int slots) {
        return new PipelineConfig(
                slots, waitMode, validators, stageThreads, duplicateCapacity, maxSharesPerBlock, maxBatch);
    }

    public PipelineConfig withWaitMode(WaitMode mode) {
        return new PipelineConfig(
                ringSize, mode, validators, stageThreads, duplicateCapacity, maxSharesPerBlock, maxBatch);
    }

    public PipelineConfig withValidators(int threads) {
        return new PipelineConfig(
                ringSize, waitMode, threads, stageThreads, duplicateCapacity, maxSharesPerBlock, maxBatch);
    }

    public PipelineConfig withStageThreads(int threads) {
        return new PipelineConfig(
                ringSize, waitMode, validators, threads, duplicateCapacity, maxSharesPerBlock, maxBatch);
    }

    public PipelineConfig withDuplicates(int capacity, int maxPerBlock) {
        return new PipelineConfig(ringSize, waitMode, validators, stageThreads, capacity, maxPerBlock, maxBatch);
    }

    public PipelineConfig withMaxBatch(int shares) {
        return new PipelineConfig(
                ringSize, waitMode, validators, stageThreads, duplicateCapacity, maxSharesPerBlock, shares);
    }
}
