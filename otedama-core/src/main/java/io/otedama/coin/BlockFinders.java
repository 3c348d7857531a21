package io.otedama.coin;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.pipeline.SharePipeline;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolClock;
import java.util.Optional;

/**
 * Identifies the worker who found a block, also across a crash. A worker id that had not been journaled may be given to
 * another worker after a restart, so the finder is identified by name rather than by id. Thread-safe.
 */
public final class BlockFinders {
    /** No worker has this id; the ledger credits it to the pool. */
    static final int UNKNOWN_WORKER = -1;

    private final SharePipeline pipeline;
    private final WorkerTable workers;
    private final PoolClock clock;

    public BlockFinders(SharePipeline pipeline, WorkerTable workers, PoolClock clock) {
        this.pipeline = pipeline;
        this.workers = workers;
        this.clock = clock;
    }

    public Optional<Worker> of(TrackedBlock block) {
        return pipeline.recentFinder(block.workerId())
                .or(() -> workers.list().stream()
                        .filter(w -> w.id() == block.workerId())
                        .findFirst());
    }

    /**
     * Returns the current worker id of the finder of a block from a previous run. On return the worker is journaled.
     *
     * @throws io.otedama.error.PoolException if the journal does not accept the record
     */
    int journalFinder(BlockClaim claim) {
        String name = claim.workerName();
        Worker worker = name.isEmpty() ? null : workers.acquire(name, Owner.of(claim.account()));
        if (worker == null) {
            return UNKNOWN_WORKER; // The old id may now belong to another worker.
        }
        try {
            if (!worker.isJournaled()) {
                pipeline.write(worker.toRecord(clock.epochMillis()));
                // Not earlier, because one of this worker's shares may be ahead in the ring buffer.
                worker.markJournaled(true);
            }
            return worker.id();
        } finally {
            workers.release(worker);
        }
    }
}
