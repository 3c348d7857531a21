package io.otedama.stratum.v2;

import io.otedama.internal.MemoryBudget;
import io.otedama.job.DeclaredJob;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accepted job declarations, by mining job token. Shared by all connections, because a job is declared on one
 * connection and mined on another. Thread-safe.
 *
 * <p>The oldest are evicted when the table is full or the chain has advanced. Their tokens stay valid: the job is then
 * treated as undeclared, and only the miner's own node submits its blocks.
 */
final class DeclaredJobTable {
    static final int MAX_JOBS = 1_024;

    /**
     * The size limit for transactions that only miners have provided. Those in the pool's own templates are in memory
     * anyway.
     */
    static final long MAX_BYTES = MemoryBudget.partOfHeap(8, 64L << 20);

    private final Map<ByteBuffer, Entry> jobs = new LinkedHashMap<>();
    private long bytes;

    /**
     * A stored declaration.
     *
     * @param height the pool's own height at that time; a height claimed by the miner could keep the entry forever
     */
    private record Entry(DeclaredJob job, long bytes, int height) {}

    /**
     * Stores a declaration and evicts old ones.
     *
     * @param providedBytes the memory that only this job needs
     * @param height the height at which the pool is mining
     */
    synchronized void add(byte[] token, DeclaredJob job, long providedBytes, int height) {
        jobs.put(ByteBuffer.wrap(token.clone()), new Entry(job, providedBytes, height));
        bytes += providedBytes;
        Iterator<Entry> oldest = jobs.values().iterator();
        while (oldest.hasNext()) {
            Entry entry = oldest.next();
            if (jobs.size() <= MAX_JOBS && bytes <= MAX_BYTES && entry.height >= height - 1) {
                return;
            }
            oldest.remove();
            release(entry);
        }
    }

    synchronized void remove(ByteBuffer token) {
        Entry entry = jobs.remove(token);
        if (entry != null) {
            release(entry);
        }
    }

    private void release(Entry entry) {
        bytes -= entry.bytes;
        entry.job.forget();
    }

    synchronized @Nullable DeclaredJob find(byte[] token) {
        Entry entry = jobs.get(ByteBuffer.wrap(token));
        return entry == null ? null : entry.job;
    }
}
