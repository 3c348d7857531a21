package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LedgerReplay;
import io.otedama.accounting.WorkerAccounts;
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
    private static final int MAX_CACHED_EVICTED = 256;

    private final Accounting accounting;
    private final DuplicateFilter filter;
    private final WorkerTable workers;
    private final HashrateEstimate poolHashrate;
    private final JobRecord job = new JobRecord();
    private final ShareRecord share = new ShareRecord();
    private final WorkerRecord workerRecord = new WorkerRecord();

    /** Saves most shares a lookup by name. Cleared before it holds many evicted workers. */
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
        byId.clear();
        restoreTotals();
        return records;
    }

    /** Returns the time of the last job or share of the latest run that lasted this long; 0 if none was replayed. */
    public long endOfLastRun(Duration minLength) {
        return runs.endOfLast(minLength);
    }

    /**
     * Gives each worker the account that it is credited to now, which the records of a start can change: a first payout scheme
     * joins the spellings of an address. Call it on the ledger's thread.
     */
    public void updateOwners() {
        WorkerAccounts ledgerWorkers = accounting.workers();
        ledgerWorkers.ids().forEachOrdered(id -> workers.reassign(id, ledgerWorkers.name(id), ownerOf(id)));
    }

    private void restoreWorkers() {
        accounting
                .workers()
                .ids()
                .forEachOrdered(id -> register(id, accounting.workers().name(id)));
        for (int id : accounting.credits().workers()) {
            workers.reserve(id);
        }
    }

    private void register(int id, String name) {
        workers.register(id, name, ownerOf(id), accounting.workers().isRegistered(id));
    }

    private String ownerOf(int id) {
        return accounting
                .accounts()
                .name(accounting.ledger().owner(accounting.workers().account(id)));
    }

    /**
     * Restores the workers' totals from the ledger, because a replay that started at a snapshot has not seen every share. A name
     * can have several ids, whose best shares count if they were for the same account.
     */
    private void restoreTotals() {
        WorkerAccounts ledgerWorkers = accounting.workers();
        for (int id : ledgerWorkers.ids().toArray()) {
            workers.update(ledgerWorkers.name(id), worker -> {
                if (worker.id() == id) {
                    Work work = accounting.credits().work(id);
                    worker.statistics().recall(0, accounting.credits().shares(id), 0);
                    worker.statistics().recallWork(work.hi(), work.lo());
                }
                if (ledgerWorkers.account(worker.id()) == ledgerWorkers.account(id)) {
                    accounting
                            .registry()
                            .bestShares()
                            .of(id)
                            .forEach(best -> worker.statistics().bestShare(best.difficulty(), best.epochMillis()));
                }
            });
        }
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
                register(workerRecord.workerId(), workerRecord.workerName());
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
        int id = share.workerId();
        Worker cached = byId.get(id);
        if (cached != null && !cached.isEvicted()) {
            countShare(cached);
            return;
        }
        if (byId.size() > workers.size() + MAX_CACHED_EVICTED) {
            byId.clear();
        }
        workers.update(accounting.workers().name(id), worker -> {
            if (worker.id() == id) {
                countShare(worker);
                byId.put(id, worker);
            }
        });
    }

    private void countShare(Worker worker) {
        worker.onJournaledShare(share, share.isRemote() ? batchServer : "");
    }
}
