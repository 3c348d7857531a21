package io.otedama.p2p.link;

import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.p2p.wire.MessageCodec;

/**
 * The memory of authenticated peer pools: their links, their queued messages and their blocks. It is one lease in {@link
 * Table#PEERS}, so no stranger can displace it. Thread-safe.
 */
public final class PeerMemory implements AutoCloseable {
    /**
     * The room that peers have however small or full the table is. The largest message needs it three times: while it arrives,
     * while it waits for the nodes, and in the cache.
     */
    private static final long GUARANTEED_BYTES = 3L * MessageCodec.MAX_FRAME_BYTES;

    private static final long MAX_RETAINED_BYTES = 64L << 20;

    private final MemoryBudget budget;
    private final Lease lease;
    private long bytes;
    private boolean isClosed;

    public PeerMemory(MemoryBudget budget) {
        this.budget = budget;
        this.lease = budget.lease(Table.PEERS);
    }

    /** Returns the budget to which strangers are charged. */
    MemoryBudget budget() {
        return budget;
    }

    /** Returns the most that peers can hold before {@link #tryAdd} fails. */
    public long limitBytes() {
        return Math.max(budget.limitBytes(Table.PEERS), GUARANTEED_BYTES);
    }

    /** Returns the limit of a cache or a download, which must leave room for a new block. */
    public long maxRetainedBytes() {
        return Math.min(budget.limitBytes(Table.PEERS) / 4, MAX_RETAINED_BYTES);
    }

    /** Returns false, and adds nothing, if there is no room. */
    public synchronized boolean tryAdd(long moreBytes) {
        if (bytes + moreBytes > GUARANTEED_BYTES && !lease.resize(bytes + moreBytes)) {
            return false;
        }
        add(moreBytes);
        return true;
    }

    /** Adds bytes that cannot be refused, or subtracts bytes that have been freed. */
    public synchronized void add(long change) {
        bytes += change;
        lease.force(bytes);
    }

    /** Releases everything. Later changes are not charged. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            lease.release();
        }
    }
}
