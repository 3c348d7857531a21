package io.otedama.stratum.v2;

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
    static final long MAX_BYTES = 64L << 20;

    private final Map<ByteBuffer, Kept> jobs = new LinkedHashMap<>();
    private long bytes;

    /**
     * A stored declaration.
     *
     * @param height the pool's own height at that time; a height claimed by the miner could keep the entry forever
     */
    private record Kept(DeclaredJob job, long bytes, int height) {}

    /**
     * Stores a declaration and evicts old ones.
     *
     * @param providedBytes the size of the transactions that only the miner has provided
     * @param height the height at which the pool is mining
     */
    synchronized void add(byte[] token, DeclaredJob job, long providedBytes, int height) {
        jobs.put(ByteBuffer.wrap(token.clone()), new Kept(job, providedBytes, height));
        bytes += providedBytes;
        Iterator<Kept> oldest = jobs.values().iterator();
        while (oldest.hasNext()) {
            Kept kept = oldest.next();
            if (jobs.size() <= MAX_JOBS && bytes <= MAX_BYTES && kept.height >= height - 1) {
                return;
            }
            oldest.remove();
            letGo(kept);
        }
    }

    synchronized void remove(ByteBuffer token) {
        Kept kept = jobs.remove(token);
        if (kept != null) {
            letGo(kept);
        }
    }

    private void letGo(Kept kept) {
        bytes -= kept.bytes;
        kept.job.forget();
    }

    synchronized @Nullable DeclaredJob find(byte[] token) {
        Kept kept = jobs.get(ByteBuffer.wrap(token));
        return kept == null ? null : kept.job;
    }
}
