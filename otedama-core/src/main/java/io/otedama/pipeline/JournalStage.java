package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.error.ErrorHandler;
import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.RecentMap;
import io.otedama.job.Job;
import io.otedama.job.MergedCommitment.SolvedBlock;
import io.otedama.metrics.FlightEvents;
import io.otedama.metrics.JournalFlushEvent;
import io.otedama.session.Worker;
import io.otedama.share.DuplicateFilter;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.MergedWork;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.WorkerRecord;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The pipeline stage that appends records to the journal and flushes once per batch.
 *
 * <p>A share that cannot be recorded is rejected and removed from the duplicate filter, so the miner may resubmit it.
 * Job and block records that cannot be written are retried before the next append, so no share ever precedes its job.
 * Merge-mined blocks use the same queue, which places them right after the share that solved them.
 *
 * <p>For each event, the stage appends any records that await a retry, then the worker's registration and a best-share
 * record if they are needed, and finally the event's own record. A failed flush rolls back everything after the last
 * durable record.
 */
final class JournalStage implements Stage {
    private static final int MAX_RECENT_BLOCKS = 1_024;

    private final ShareJournal journal;
    private final DuplicateFilter filter;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private final JournalRetryQueue retryQueue;
    private final BestShareRecords bestShares;
    private final PipelineMetrics metrics;
    private final RecentFinders finders;

    /** A field, so that it is not allocated for every share. */
    private final BiConsumer<ShareEvent, RecordView> beforeRetry = this::introduceFinder;

    /** The merge-mined blocks already recorded. Each is recorded once, although further shares may solve it too. */
    private final Set<Hash256> recordedMergedBlocks = RecentMap.synchronizedSet(MAX_RECENT_BLOCKS);

    /**
     * The events of the current batch. They are ring buffer slots and are never cleared, so entries from {@code count}
     * on are left over from larger batches.
     */
    private final ShareEvent[] unflushed;

    /** The workers that the current batch has registered, by the sequence of their records. */
    private final TreeMap<Long, Worker> introduced = new TreeMap<>();

    private int count;
    private long batchMillis;
    private boolean failureReported;

    /**
     * The time by which every event of the batch had its verdict, because the previous stage had finished all of them.
     */
    private long verdictNs;

    /** When the oldest share of the batch was decoded; valid only while {@link #hasShares} is true. */
    private long oldestNs;

    private boolean hasShares;

    JournalStage(
            ShareJournal journal,
            DuplicateFilter filter,
            PoolClock clock,
            ErrorHandler errors,
            PipelineMetrics metrics,
            BestShareRecords bestShares,
            RecentFinders finders,
            int maxBatch) {
        this.bestShares = bestShares;
        this.finders = finders;
        this.journal = journal;
        this.filter = filter;
        this.clock = clock;
        this.errors = errors;
        this.metrics = metrics;
        this.retryQueue = new JournalRetryQueue(errors);
        this.unflushed = new ShareEvent[maxBatch];
    }

    @Override
    public void onEvent(ShareEvent event) {
        boolean share = event.kind == ShareEvent.Kind.SHARE && event.verdict.isAccepted();
        RecordView record = event.kind == ShareEvent.Kind.RECORD ? event.record : null;
        if (!share && record == null && event.remote == null) {
            return;
        }
        if (count == 0) {
            startBatch();
        }
        // Track the event even if it is rejected, because its preceding records may be in the journal.
        unflushed[count++] = event;
        try {
            retryQueue.appendTo(journal, event, beforeRetry);
            if (event.remote != null) {
                appendRemote(event, event.remote);
            } else if (record == null) {
                appendShare(event);
            } else {
                introduceFinder(event, record);
                event.journalSequence = journal.append(record);
                record.assignSequence(event.journalSequence);
                if (record.type() == RecordType.BOOT) {
                    bestShares.onBoot(record);
                }
            }
        } catch (JournalException e) {
            report(e);
            reject(event, e);
            if (record != null) {
                retryQueue.add(record);
            }
        }
    }

    /** Starts a batch. The clock is read twice here and twice at the flush, never per share. */
    private void startBatch() {
        batchMillis = clock.epochMillis();
        verdictNs = clock.nanoTime();
        metrics.onCommitStart(verdictNs);
    }

    private void appendShare(ShareEvent event) {
        Worker worker = event.worker;
        ShareTarget target = event.candidate.target;
        Job job = event.candidate.job;
        if (worker == null || target == null || job == null) {
            throw new IllegalStateException(
                    "internal error: cannot journal an accepted share without worker, target or job");
        }
        introduce(event, worker);
        RecordView best = bestShares.of(worker, event.candidate, batchMillis);
        if (best != null) {
            appendBefore(event, best);
        }
        event.encodeShare(batchMillis, job, worker, target);
        event.journalSequence = journal.append(event.shareRecord);
        event.shareRecord.assignSequence(event.journalSequence);
        if (!hasShares) {
            hasShares = true;
            oldestNs = event.receivedNs;
        }
        if (!event.candidate.solvedAlong.isEmpty()) {
            finders.add(worker); // The lane may not have got that far yet.
            event.candidate.solvedAlong.forEach(block -> queueMergedBlock(block, job, worker.id()));
        }
    }

    private void appendRemote(ShareEvent event, RemoteBatch batch) {
        for (RemoteBatch.Item item : batch.items) {
            if (item.worker() != null) {
                introduce(event, item.worker());
            }
        }
        for (RemoteBatch.Item item : batch.items) {
            item.record().assignSequence(journal.append(item.record()));
            batch.journaled++;
        }
    }

    private void introduceFinder(ShareEvent event, RecordView record) {
        Worker finder = finders.of(record);
        if (finder != null) {
            introduce(event, finder);
            finder.markAsFinder();
        }
    }

    private void introduce(ShareEvent event, Worker worker) {
        if (!worker.isJournaled()) {
            WorkerRecord record = worker.toRecord(batchMillis);
            appendBefore(event, record);
            worker.markJournaled(true);
            introduced.put(record.sequence(), worker);
        }
    }

    private void appendBefore(ShareEvent event, RecordView record) {
        record.assignSequence(journal.append(record));
        event.preceding.add(record);
    }

    /**
     * Queues a merge-mined block's record directly after the share that solved it, because the ledger distributes the
     * reward among the shares up to that one. The submitting thread records it too, so no other record can come in
     * between.
     */
    private void queueMergedBlock(SolvedBlock found, Job job, int workerId) {
        MergedWork block = found.work();
        if (recordedMergedBlocks.add(block.hash())) {
            retryQueue.add(MergedRecord.of(
                    found.chain(),
                    new BlockRecord()
                            .encode(
                                    LittleEndian.bytes(BlockRecord.BYTES),
                                    batchMillis,
                                    Status.FOUND,
                                    block.height(),
                                    block.hash(),
                                    job.number(),
                                    workerId,
                                    0,
                                    block.coinbaseValue(),
                                    CoinbaseSplitSource.POOL_SPLIT)));
        }
    }

    @Override
    public void onBatchEnd() {
        if (count == 0) {
            return;
        }
        JournalFlushEvent recording = FlightEvents.begin(JournalFlushEvent::beginIfWanted);
        long flushNs = clock.nanoTime();
        try {
            journal.flush();
            recordLatencies(flushNs, clock.nanoTime());
        } catch (JournalException e) {
            report(e);
            rollBack(journal.durableSequence(), e);
        }
        if (recording != null) {
            recording.end(count, !failureReported);
        }
        metrics.onCommitEnd();
        if (failureReported) {
            metrics.journalFailures.increment();
        }
        metrics.isJournalFailingSilently = failureReported && journal.health().status() == ComponentHealth.Status.UP;
        introduced.clear();
        count = 0;
        hasShares = false;
        failureReported = false;
    }

    @Override
    public void onEnd() {
        retryQueue.reportUnwritten();
    }

    private void recordLatencies(long flushNs, long nowNs) {
        metrics.flushLatency.record(nowNs - flushNs);
        if (hasShares) {
            metrics.verdictLatency.record(verdictNs - oldestNs);
            metrics.journalLatency.record(nowNs - verdictNs);
        }
        for (int i = 0; i < count; i++) {
            unflushed[i].journaledNs = unflushed[i].journalSequence == 0 ? 0 : nowNs;
        }
    }

    /** Rolls back everything after {@code durable}, as if it had never been appended. */
    private void rollBack(long durable, JournalException cause) {
        introduced.tailMap(durable + 1).values().forEach(worker -> worker.markJournaled(false));
        // Iterate backwards, so that the records enter the retry queue in their original order.
        for (int i = count - 1; i >= 0; i--) {
            ShareEvent event = unflushed[i];
            if (event.journalSequence > durable || (event.remote != null && event.remote.rollBack(durable))) {
                reject(event, cause);
                if (event.record != null) {
                    retryQueue.addFirst(event.record);
                }
            }
            for (int p = event.preceding.size() - 1; p >= 0; p--) {
                RecordView record = event.preceding.get(p);
                if (record.sequence() > durable) {
                    event.preceding.remove(p);
                    retryQueue.addFirst(record);
                }
            }
        }
    }

    /** Reports a failure once per batch, so that a full disk does not cause a flood of reports. */
    private void report(JournalException e) {
        if (!failureReported) {
            failureReported = true;
            errors.onError("journal", e, false);
        }
    }

    private void reject(ShareEvent event, JournalException cause) {
        event.journalSequence = 0;
        if (event.kind == ShareEvent.Kind.SHARE) {
            event.verdict = ShareVerdict.JOURNAL_UNAVAILABLE;
            if (event.worker != null) {
                bestShares.rollBack(event.worker);
            }
            Job job = event.candidate.job;
            // A share that was forwarded upstream stays in the filter, so that it is not forwarded again.
            if (job != null && job.upstream() == null) {
                filter.remove(job.previousBlock(), event.candidate.headerHash);
            }
        } else if (event.recorded != null) {
            event.recorded.completeExceptionally(cause);
        }
    }
}
