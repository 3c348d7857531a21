package io.otedama.stratum.v2;

import io.otedama.job.DeclaredJob;
import io.otedama.memory.Client;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accepted job declarations, by mining job token. Shared by all connections, because a job is declared on one
 * connection and mined on another. Thread-safe.
 *
 * <p>A job is charged to the connection that declared it, so one miner's jobs never displace another's. It is dropped when the
 * chain has advanced, or if there is no memory for it. Its token stays valid: the job is then treated as undeclared, and only the
 * miner's own node submits its blocks.
 */
final class DeclaredJobTable {
    /** A job without its coinbase and transactions, and with the longest merkle branch. */
    private static final int ENTRY_BYTES = 1_536;

    private final MemoryBudget budget;

    /** Oldest first. */
    private final Map<ByteBuffer, Entry> jobs = new LinkedHashMap<>();

    /**
     * A stored declaration.
     *
     * @param height the pool's own height at that time; a height claimed by the miner could keep the entry forever
     */
    private record Entry(DeclaredJob job, long bytes, int height, Lease memory) {
        void release() {
            memory.release();
            job.forget();
        }
    }

    DeclaredJobTable(MemoryBudget budget) {
        this.budget = budget;
    }

    /**
     * Stores a declaration.
     *
     * @param providedBytes the memory that only this job needs; the transactions of the pool's own templates are in memory anyway
     * @param height the height at which the pool is mining
     */
    synchronized void add(byte[] token, DeclaredJob job, long providedBytes, int height, Client payer) {
        keep(ByteBuffer.wrap(token.clone()), new Entry(job, ENTRY_BYTES + providedBytes, height, payer.lease()));
    }

    /** Keeps the job of a connection that has closed, because its miners may still find a block on it. */
    synchronized void keepWithoutClient(ByteBuffer token) {
        Entry entry = jobs.get(token);
        if (entry != null) {
            entry.memory.release();
            keep(token, new Entry(entry.job, entry.bytes, entry.height, budget.lease(Table.DECLARED_JOBS)));
        }
    }

    private void keep(ByteBuffer token, Entry entry) {
        jobs.put(token, entry);
        if (!entry.memory.resize(entry.bytes)) {
            remove(token);
        }
    }

    /** Drops the jobs that are two blocks behind the height at which the pool is mining. */
    synchronized void onHeight(int height) {
        for (Iterator<Entry> oldest = jobs.values().iterator(); oldest.hasNext(); ) {
            Entry entry = oldest.next();
            if (entry.height >= height - 1) {
                return;
            }
            oldest.remove();
            entry.release();
        }
    }

    synchronized void remove(ByteBuffer token) {
        Entry entry = jobs.remove(token);
        if (entry != null) {
            entry.release();
        }
    }

    synchronized @Nullable DeclaredJob find(byte[] token) {
        Entry entry = jobs.get(ByteBuffer.wrap(token));
        return entry == null ? null : entry.job;
    }

    /** Returns the jobs' memory to the budget. They keep their transactions, because a last share may still solve a block. */
    synchronized void close() {
        jobs.values().forEach(entry -> entry.memory.release());
        jobs.clear();
    }
}
