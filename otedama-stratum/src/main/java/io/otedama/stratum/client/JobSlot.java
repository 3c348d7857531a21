package io.otedama.stratum.client;

import org.jspecify.annotations.Nullable;

/** Hands the newest job from the event loop to the mining threads; empty while there is no connection. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // Entries are deliberately compared by identity.
final class JobSlot {
    /**
     * A wrapper for the job that the slot currently holds. It is compared by identity, so setting the same job twice
     * counts as two changes.
     */
    record Entry(MinerJob job) {}

    private volatile @Nullable Entry current;
    private boolean closed;

    synchronized void set(@Nullable MinerJob job) {
        current = job == null ? null : new Entry(job);
        notifyAll();
    }

    synchronized void setIfEmpty(@Nullable MinerJob job) {
        if (current == null) {
            set(job);
        }
    }

    synchronized void close() {
        closed = true;
        set(null);
    }

    /** Returns whether no newer job has been set. Costs one volatile read, so it can be called in the mining loop. */
    boolean isCurrent(Entry entry) {
        return current == entry;
    }

    /**
     * Waits for a job that was set after {@code last}.
     *
     * @param last the caller's previous entry, or {@code null} on the first call
     * @return the new entry, or {@code null} if the slot has been closed
     */
    synchronized @Nullable Entry awaitNext(@Nullable Entry last) throws InterruptedException {
        while (!closed && (current == null || current == last)) {
            wait();
        }
        return closed ? null : current;
    }
}
