package io.otedama.pipeline;

import com.lmax.disruptor.BusySpinWaitStrategy;
import com.lmax.disruptor.SleepingWaitStrategy;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.ExplicitValues;
import io.otedama.internal.RecordCopy;
import java.util.Map;

/**
 * The sizes and threading of the share pipeline, an LMAX Disruptor ring buffer. Immutable.
 *
 * @param ringSize the number of ring buffer slots, a power of two; about 400 bytes each
 * @param waitMode how stage threads wait for work
 * @param validators the number of threads that validate shares of expensive algorithms such as scrypt
 * @param stageThreads 1 to run all stages after validation on one thread, or 3 to divide those stages among three
 *     threads
 * @param duplicateCapacity the duplicate filter's initial capacity, in shares per chain tip
 * @param maxSharesPerBlock the maximum number of shares credited per chain tip; further shares are rejected
 * @param maxBatch the maximum number of shares per journal write. Larger batches raise the throughput of a journal with
 *     expensive writes, such as a replicated one, at the cost of tail latency
 */
public record PipelineConfig(
        int ringSize,
        WaitMode waitMode,
        int validators,
        int stageThreads,
        int duplicateCapacity,
        int maxSharesPerBlock,
        int maxBatch) {
    /** The default of {@link #maxBatch()}. It keeps a commit from waiting for a whole ring buffer of shares. */
    public static final int MAX_BATCH = 512;

    /** How pipeline threads wait for work, trading CPU time for latency. */
    public enum WaitMode {
        /** Blocks on a lock. Uses the least CPU, which suits shared hosts. */
        BLOCKING,
        /** Spins, yields, then sleeps for about 100 µs. */
        SLEEPING,
        /** Spins and yields: uses a core even when idle. */
        YIELDING,
        /** Spins continuously. Use only with dedicated cores. */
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

    /** Rejects values that are out of range. */
    public PipelineConfig {
        ConfigChecks checks = new ConfigChecks("pipeline.");
        checks.powerOfTwo("ringSize", ringSize, 64, 1 << 20);
        checks.range("validators", validators, 1, 256);
        checks.require(stageThreads == 1 || stageThreads == 3, "stageThreads", "is " + stageThreads, "Use 1 or 3");
        checks.range("maxSharesPerBlock", maxSharesPerBlock, 1, 1 << 28);
        checks.require(
                duplicateCapacity >= 0 && maxSharesPerBlock >= duplicateCapacity,
                "maxSharesPerBlock",
                maxSharesPerBlock + " is invalid with a duplicateCapacity of " + duplicateCapacity + " shares",
                "Use maxSharesPerBlock >= duplicateCapacity >= 0");
        checks.range("maxBatch", maxBatch, 1, 1 << 16);
        checks.throwIfAny();
    }

    /** Creates a configuration with the default {@link #maxBatch()}. */
    public PipelineConfig(
            int ringSize,
            WaitMode waitMode,
            int validators,
            int stageThreads,
            int duplicateCapacity,
            int maxSharesPerBlock) {
        this(ringSize, waitMode, validators, stageThreads, duplicateCapacity, maxSharesPerBlock, MAX_BATCH);
    }

    /** Returns the defaults for a host with the given number of CPU cores. */
    public static PipelineConfig forCores(int cores) {
        int validators = Math.max(1, Math.min(cores - 1, 16));
        // More stage threads and spinning pay only near saturation. Below it they multiply the CPU time per share.
        return ExplicitValues.none(new PipelineConfig(1 << 13, WaitMode.BLOCKING, validators, 1, 1 << 16, 1 << 24));
    }

    /** Returns a copy with this many ring buffer slots, a power of two. */
    public PipelineConfig withRingSize(int slots) {
        return with(Map.of("ringSize", slots));
    }

    /** Returns a copy whose threads wait for work in this way. */
    public PipelineConfig withWaitMode(WaitMode mode) {
        return with(Map.of("waitMode", mode));
    }

    /** Returns a copy with this many threads for the shares of expensive algorithms. */
    public PipelineConfig withValidators(int threads) {
        return with(Map.of("validators", threads));
    }

    /** Returns a copy that runs the stages after validation on 1 or 3 threads. */
    public PipelineConfig withStageThreads(int threads) {
        return with(Map.of("stageThreads", threads));
    }

    /** Returns a copy with this initial and maximum size of the duplicate filter, in shares per chain tip. */
    public PipelineConfig withDuplicates(int capacity, int maxPerBlock) {
        return with(Map.of("duplicateCapacity", capacity, "maxSharesPerBlock", maxPerBlock));
    }

    /** Returns a copy with at most this many shares per journal write. */
    public PipelineConfig withMaxBatch(int shares) {
        return with(Map.of("maxBatch", shares));
    }

    private PipelineConfig with(Map<String, ?> changes) {
        return ExplicitValues.derived(this, RecordCopy.with(this, changes), changes.keySet());
    }
}
