package io.otedama.stratum.client;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Limits one mining thread to a given hash rate by parking it after each batch of hashes until that batch is due. A
 * thread that has fallen more than a second behind restarts its schedule instead of catching up. Each thread has its
 * own instance.
 */
final class HashThrottle {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int BATCHES_PER_SECOND = 50;
    private static final int MAX_BATCH = 256;

    private final long hashesPerSecond;
    private final LongSupplier clockNs;
    private final LongConsumer parkNs;
    private long windowStartNs;
    private long windowHashes;

    /**
     * @param hashesPerSecond the rate limit; 0 for unlimited
     * @param clockNs a monotonic clock
     * @param parkNs waits for about the given number of nanoseconds; may return early
     */
    HashThrottle(long hashesPerSecond, LongSupplier clockNs, LongConsumer parkNs) {
        this.hashesPerSecond = hashesPerSecond;
        this.clockNs = clockNs;
        this.parkNs = parkNs;
        restart();
    }

    /** Returns the number of hashes to compute between two calls of {@link #pace}. */
    int batchSize() {
        return hashesPerSecond == 0
                ? MAX_BATCH
                : (int) Math.max(1, Math.min(MAX_BATCH, hashesPerSecond / BATCHES_PER_SECOND));
    }

    /** Restarts the schedule from the current time. Call after a pause. */
    void restart() {
        windowStartNs = clockNs.getAsLong();
        windowHashes = 0;
    }

    /**
     * Accounts for {@code hashes} more hashes and waits until the rate limit allows them. Returns immediately if the
     * thread is interrupted.
     */
    void pace(long hashes) {
        if (hashesPerSecond == 0) {
            return;
        }
        windowHashes += hashes;
        while (windowHashes >= hashesPerSecond) {
            windowHashes -= hashesPerSecond;
            windowStartNs += SECOND_NS;
        }
        long dueNs = windowStartNs + (long) ((double) windowHashes / hashesPerSecond * SECOND_NS);
        long waitNs = dueNs - clockNs.getAsLong();
        if (waitNs < -SECOND_NS) {
            restart();
        }
        while (waitNs > 0 && !Thread.currentThread().isInterrupted()) {
            parkNs.accept(waitNs);
            waitNs = dueNs - clockNs.getAsLong();
        }
    }
}
