package io.otedama.block;

import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.internal.RecentMap;
import io.otedama.operation.Reload;
import io.otedama.spi.ComponentHealth;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The found blocks whose submission has failed, and their health issue. Thread-safe. */
final class UnsubmittedBlocks {
    /** The maximum number of blocks, each of which is kept in memory for its retries; the oldest are dropped first. */
    static final int MAX_BLOCKS = 16;

    /** How long a block is reported and retried. */
    static final long KEEP_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<Hash256, Failure> blocks = RecentMap.byAge(MAX_BLOCKS);
    private final LongSupplier nanoTime;

    private record Failure(String detail, boolean isRetried, long atNs) {}

    UnsubmittedBlocks(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Records a failure, and returns whether the block is new here.
     *
     * @param isRetried false if the pool could not even build what it would submit
     */
    synchronized boolean add(Hash256 block, String cause, boolean isRetried) {
        return blocks.putIfAbsent(block, new Failure("block " + block + ": " + cause, isRetried, nanoTime.getAsLong()))
                == null;
    }

    synchronized void remove(Hash256 block) {
        blocks.remove(block);
    }

    synchronized boolean contains(Hash256 block) {
        expire();
        return blocks.containsKey(block);
    }

    private void expire() {
        blocks.values().removeIf(failure -> nanoTime.getAsLong() - failure.atNs > KEEP_NS);
    }

    /** Returns the problem of the latest block, or null if there is none. */
    synchronized @Nullable ComponentHealth health() {
        expire();
        Failure latest =
                blocks.values().stream().reduce((older, newer) -> newer).orElse(null);
        if (latest == null) {
            return null;
        }
        String others = blocks.size() > 1 ? " (and " + (blocks.size() - 1) + " more)" : "";
        return ComponentHealth.degraded("block submission", latest.detail + others)
                .dueTo(
                        HealthCode.BLOCK_UNSUBMITTED,
                        latest.isRetried
                                ? "Search the log for the block's hash, and fix the error shown there, usually at the node or a"
                                        + " proxy in front of it. The pool then resubmits the block by itself."
                                : "Search the log for the block's hash, fix the error shown there, and "
                                        + Reload.advice() + "." + " This block cannot be resubmitted.");
    }
}
