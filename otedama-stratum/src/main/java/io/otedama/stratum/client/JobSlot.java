package io.otedama.stratum.client;

import org.jspecify.annotations.Nullable;

/** Hands the newest job from the event loop to the mining threads; empty while there is no connection. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // Entries are deliberately compared by identity.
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

    /** Returns whether no newer job has been set. Costs one volatile read, so it can be called in the mining loop. */
    boolean isCurrent(Held content) {
        return held == content;
    }

    /**
     * Waits for a job that was set after {@code last}.
     *
     * @param last the caller's previous entry, or {@code null} on the first call
     * @return the new entry, or {@code null} if the slot has been closed
     */
    synchronized @Nullable Held awaitNext(@Nullable Held last) throws InterruptedException {
        while (!closed && (held == null || held == last)) {
            wait();
        }
        return closed ? null : held;
    }
}
