package io.otedama.stratum.client;

import org.jspecify.annotations.Nullable;

/** Hands the newest job from the event loop to the mining threads; empty while there is no connection. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // see Held
final class JobSlot {
    /**
     * A wrapper for the job that the slot currently holds. It is compared by identity, so setting the same job twice
     * counts as two changes.
     */
    record Held(MinerJob job) {}

    private volatile @Nullable Held held;
    private boolean closed;

    synchronized void set(@Nullable MinerJob job) {
        held = job == null ? null : new Held(job);
        notifyAll();
    }

    synchronized void setIfEmpty(@Nullable MinerJob job) {
        if (held == null) {
            set(job);
        }
    }

    synchronized void close() {
        closed = true;
        set(null);
    }

    /** True while nothing newer was set; one volatile read, for the mining loop. */
    boolean isCurrent(Held content) {
        return held == content;
    }

    /**
     * Waits for a job that was set after {@code last}.
     *
     * @param last what the caller had before, or {@code null} at first
     * @return {@code null} when the slot was closed
     */
    synchronized @Nullable Held awaitNext(@Nullable Held last) throws InterruptedException {
        while (!closed && (held == null || held == last)) {
            wait();
        }
        return closed ? null : held;
    }
}
