package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.internal.RecentMap;
import io.otedama.metrics.HashrateEstimate;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.time.Duration;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the in-memory state from the journal before the pipeline starts: the ledger, the duplicate filter, workers
 * with their last difficulty, and hashrates. A ledger restored from a snapshot resumes after that snapshot. Not
 * thread-safe.
 */
@Internal
@SuppressWarnings("exports") // only other packages of this module use it
public final class JournalReplay {
    private static final int MAX_RECENT_JOBS = 4096;

    private final Accounting accounting;
    private final DuplicateFilter filter;
    private final WorkerTable workers;
    private final HashrateEstimate poolHashrate;
    private final JobRecord job = new JobRecord();
    private final ShareRecord share = new ShareRecord();
    private final WorkerRecord workerRecord = new WorkerRecord();
    private final Int2ObjectHashMap<Worker> byId = new Int2ObjectHashMap<>();
    private final Map<Long, Hash256> previousBlocks = RecentMap.byAge(MAX_RECENT_JOBS);
    private final byte[] hash = new byte[Hash256.BYTES];
    private long lastJob = -1;
    private @Nullable Hash256 lastPrevious;
    private String batchServer = "";
    private long records;
    private final MiningRuns runs = new MiningRuns();

    public JournalReplay(
            Accounting accounting, DuplicateFilter filter, WorkerTable workers, HashrateEstimate poolHashrate) {
        this.accounting = accounting;
        this.filter = filter;
        this.workers = workers;
        this.poolHashrate = poolHashrate;
    }

    /**
     * Replays the whole journal into an empty ledger.
     *
     * @return the number of records read
     */
    public long run(ShareJournal journal) {
        return run(journal, journal.firstSequence());
    }

    /**
     * Replays the journal from the given record. A ledger restored from a snapshot applies only the records after its
     * last one; earlier records supply just header hashes, difficulties and hashrates.
     *
     * @param from the {@link io.otedama.spi.LedgerSnapshot#replayFrom()} of that snapshot
     * @return the number of records read
     * @throws IllegalStateException if the ledger differs from a checkpoint in the journal
     */
    public long run(ShareJournal journal, long from) {
        return run((JournalSource) journal, from);
    }

    /** Like {@link #run(ShareJournal, long)}. */
    public long run(JournalSource journal, long from) {
        restoreWorkers();
        new LedgerReplay(journal, accounting)
                .readingFrom(from)
                .verifyingDigests()
                .observing(this::afterRecord)
                .advanceToEnd();
        restoreCounts();
        restoreBestShares();
        return records;
    }

    /** Returns the time of the last job or share of the latest run that lasted this long; 0 if none was replayed. */
    public long endOfLastRun(Duration minLength) {
        return runs.endOfLast(minLength);
    }

    private void restoreWorkers() {
        accounting.workers().names().forEach((id, name) -> byId.put(id, restore(id, name)));
        for (int id : accounting.credits().workers()) {
            workers.reserve(id);
        }
    }

    private Worker restore(int id, String name) {
        return workers.restore(id, name, accounting.workers().isRegistered(id));
    }

    /**
     * Restores the workers' totals from the ledger, because a replay that started at a snapshot has not seen every
     * share.
     */
    private void restoreCounts() {
        byId.forEach((id, worker) -> {
            Work work = accounting.credits().work(id);
            worker.statistics().recall(0, accounting.credits().shares(id), 0);
            worker.statistics().recallWork(work.hi(), work.lo());
        });
    }

    /** Restores the workers' best shares. A worker that was evicted and returned has several ids. */
    private void restoreBestShares() {
        byId.forEach((id, restored) -> {
            Worker worker = workers.find(restored.name());
            if (worker != null
                    && accounting.workers().account(worker.id())
                            == accounting.workers().account(id)) {
                accounting
                        .registry()
                        .bestShares()
                        .of(id)
                        .forEach(best -> worker.statistics().bestShare(best.difficulty(), best.epochMillis()));
            }
        });
    }

    private void afterRecord(RecordView record) {
        records++;
        switch (record.type()) {
            case BOOT -> {
                runs.onBoot(record.epochMillis());
                previousBlocks.clear(); // Job numbers restart with each boot.
                lastJob = -1;
            }
            case WORKER -> {
                workerRecord.wrap(record);
                byId.computeIfAbsent(workerRecord.workerId(), id -> restore(id, workerRecord.workerName()));
            }
            case JOB -> {
                job.wrap(record);
                runs.onMining(job.epochMillis());
                Hash256 previous = job.previousBlock();
                previousBlocks.put(job.jobNumber(), previous);
                lastJob = -1;
                filter.onPreviousBlock(previous);
            }
            case REGION_BATCH ->
                batchServer = RegionBatchRecord.of(record).origin().server();
            case SHARE -> applyShare(record);
            default -> {
                // Other records concern only the ledger.
            }
        }
    }

    /**
     * Returns a job's previous block, or null if the job was evicted. The last result is cached, because most shares
     * are for the same job as the one before.
     */
    private @Nullable Hash256 previousBlockOf(long jobNumber) {
        if (jobNumber != lastJob) {
            lastPrevious = previousBlocks.get(jobNumber);
            lastJob = jobNumber;
        }
        return lastPrevious;
    }

    private void applyShare(RecordView record) {
        share.wrap(record);
        share.headerHash(hash);
        Hash256 previous = share.isRemote() ? null : previousBlockOf(share.jobNumber());
        if (previous != null && share.hasWholeHash()) { // A share whose hash was truncated cannot be resubmitted.
            filter.add(previous, hash);
        }
        long shareMillis = share.epochMillis();
        runs.onMining(shareMillis);
        poolHashrate.add(shareMillis, share.workHi(), share.workLo());
        workers.reserve(share.workerId()); // Reserve the id even if the record with the worker's name has been pruned.
        Worker worker = byId.get(share.workerId());
        if (worker != null) {
            worker.onJournaledShare(share, share.isRemote() ? batchServer : "");
        }
    }
}
