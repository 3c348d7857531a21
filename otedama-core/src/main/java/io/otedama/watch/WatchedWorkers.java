package io.otedama.watch;

import io.otedama.metrics.BlockExpectation;
import io.otedama.metrics.RejectReason;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.security.detect.WorkerSample;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Selects and samples the workers for attack detection: those that are connected or submitted a share within the last
 * day. A pool knows many more names than it has active miners. Not thread-safe.
 */
public final class WatchedWorkers {
    public static final long MAX_IDLE_MS = 24 * 60 * 60_000L;

    private static final BlockExpectation NOTHING = new BlockExpectation(0, 0, 0);

    private final WorkerTable workers;

    /** The IDs of the workers that had accepted shares in an earlier sample. */
    private final IntHashSet seenWorkerIds = new IntHashSet();

    private final Map<Worker, BlockExpectation> replayed = new WeakHashMap<>();

    public WatchedWorkers(WorkerTable workers) {
        this.workers = workers;
    }

    /** Leaves the blocks that were expected and found so far out of all samples, or an account's history would count them twice. */
    void excludeReplayedBlocks() {
        for (Worker worker : workers.list()) {
            BlockExpectation blocks = worker.statistics().blockExpectation();
            if (blocks.work() > 0) {
                replayed.put(worker, blocks);
            }
        }
    }

    public Iterator<WorkerSample> samples(long nowMillis) {
        return workers.list().stream()
                .filter(worker ->
                        worker.isInUse() || nowMillis - worker.statistics().lastShareMillis() <= MAX_IDLE_MS)
                // Its regional server watches a remote worker; here a backlog would look like a flood.
                .filter(worker -> worker.region().isEmpty())
                .map(this::sample)
                .iterator();
    }

    private WorkerSample sample(Worker worker) {
        WorkerStatistics statistics = worker.statistics();
        BlockExpectation blocks = statistics.blockExpectation();
        BlockExpectation excluded = replayed.getOrDefault(worker, NOTHING);
        boolean seenBefore = statistics.acceptedShares() > 0 && !seenWorkerIds.add(worker.id());
        return new WorkerSample(
                worker.name(),
                worker.account(),
                worker.uses(),
                statistics.acceptedShares(),
                blocks.work(),
                blocks.expectedBlocks() - excluded.expectedBlocks(),
                blocks.blocks() - excluded.blocks(),
                statistics.rejectedShares(RejectReason.STALE),
                statistics.rejectedShares(RejectReason.DUPLICATE),
                statistics.rejectedShares(RejectReason.LOW_DIFFICULTY),
                statistics.rejectedShares(RejectReason.MALFORMED),
                statistics.rejectedShares(RejectReason.OTHER),
                seenBefore);
    }
}
