package io.otedama.region;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RegionBook.OwnRun;
import io.otedama.accounting.WorkerAccounts;
import io.otedama.internal.SafeClose;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows a regional server's journal, and cuts its durable records into batches of one run each. Not thread-safe. */
public final class JournalExport implements AutoCloseable {
    private final JournalSource journal;

    /** By first sequence. */
    private final TreeMap<Long, OwnRun> runs = new TreeMap<>();

    private final BatchEncoder encoder = new BatchEncoder();
    private final ShareRecord share = new ShareRecord();
    private JobPrices prices;
    private @Nullable JournalCursor cursor;

    /** The record at {@link #next}, if the cursor has read it. */
    private @Nullable RecordView peeked;

    // The open batch covers the records from first to next - 1.
    private long first;
    private long next;
    private long nextRunStart;
    private boolean hasBlock;
    private boolean followsGap;

    /** Creates an export that starts with the latest run. Call on the ledger's thread. */
    public JournalExport(JournalSource journal, Accounting ledger) {
        this.journal = journal;
        ledger.regions().ownRuns().forEach(run -> runs.put(run.firstSequence(), run));
        WorkerAccounts workers = ledger.workers();
        workers.names()
                .forEach((id, name) -> encoder.onWorker(
                        id, name, ledger.accounts().name(workers.account(id)), workers.isRegistered(id)));
        this.next = runs.lastKey();
        this.prices = new JobPrices(journal, next, next);
        openBatch();
    }

    /** Returns the first sequence that has not been exported. */
    long position() {
        return first;
    }

    /** Returns the first sequence that a main pool with these positions lacks. It books a run only after the earlier ones. */
    long firstUnbooked(Map<Long, Long> positions) {
        for (OwnRun run : runs.descendingMap().values()) {
            Long position = positions.get(run.id());
            if (position != null) {
                // After a restore, the main pool may have more of a run than this journal.
                return Math.min(position + 1, runStartAfter(run.firstSequence()));
            }
        }
        return runs.firstKey();
    }

    /** Discards the open batch, and continues at this sequence or, if that is too old, at the oldest possible one. */
    void seek(long sequence) {
        close();
        next = Math.max(sequence, Math.max(journal.firstSequence(), firstBookable()));
        followsGap = next > sequence;
        prices = new JobPrices(journal, runs.floorKey(next), next);
        openBatch();
    }

    /** Returns where the runs for other ledgers end, which the main pool would reject. */
    private long firstBookable() {
        long ledger = runs.lastEntry().getValue().mainLedger();
        return runs.descendingMap().values().stream()
                .takeWhile(run -> run.belongsTo(ledger))
                .mapToLong(OwnRun::firstSequence)
                .min()
                .orElseThrow();
    }

    /** Adds the available records to the open batch, and returns whether it should be sent at once. */
    boolean fill() {
        while (!encoder.isFull() && next < nextRunStart) {
            RecordView record = peek();
            if (record == null) {
                return hasBlock;
            }
            add(record);
            peeked = null;
            next++;
            if (record.type() == RecordType.REGION_NOTE) {
                break; // The end of a run's first batch tells the main pool when that run started.
            }
        }
        return true;
    }

    /** Ends the open batch, which may be empty. */
    ServerMessage.Batch take(ServerReport report, long nowMillis) {
        RecordView following = peek();
        OwnRun run = runs.floorEntry(first).getValue();
        Map.Entry<Long, OwnRun> previous = runs.lowerEntry(run.firstSequence());
        JournalRange range = new JournalRange(
                run,
                previous == null ? 0 : previous.getValue().id(),
                first,
                next - 1,
                following == null ? nowMillis : following.epochMillis(),
                followsGap,
                following == null);
        byte[] entries = encoder.toBytes();
        followsGap &= next == first;
        if (next == nextRunStart) {
            prices = new JobPrices(journal, next, next); // Job numbers restart with each run.
        }
        openBatch();
        return new ServerMessage.Batch(report, range, entries);
    }

    private void openBatch() {
        first = next;
        nextRunStart = runStartAfter(first);
        hasBlock = false;
        encoder.begin(first);
    }

    private long runStartAfter(long sequence) {
        return Objects.requireNonNullElse(runs.higherKey(sequence), Long.MAX_VALUE);
    }

    private @Nullable RecordView peek() {
        if (cursor == null) {
            cursor = journal.readFrom(next);
        }
        if (peeked == null && cursor.next()) {
            peeked = cursor.record();
        }
        return peeked;
    }

    private void add(RecordView record) {
        switch (record.type()) {
            case SHARE -> encoder.add((ShareRecord) share.wrap(record), prices);
            case BEST_SHARE -> encoder.add(BestShareRecord.of(record));
            case JOB -> prices.onJob(record);
            case WORKER -> {
                WorkerRecord worker = WorkerRecord.of(record);
                encoder.onWorker(worker.workerId(), worker.workerName(), worker.account(), worker.isRegistered());
            }
            case BLOCK -> addIfFound("", record);
            case MERGED -> {
                MergedRecord merged = MergedRecord.of(record);
                addIfFound(merged.chain(), merged.record());
            }
            default -> {}
        }
    }

    /** Every later status of a block is for the main pool's own nodes to decide. */
    private void addIfFound(String chain, RecordView record) {
        BlockRecord block = BlockRecord.of(record);
        if (record.type() == RecordType.BLOCK && block.status() == BlockRecord.Status.FOUND) {
            encoder.add(chain, block);
            hasBlock = true;
        }
    }

    /** Closes the journal cursor; the next read reopens it. */
    @Override
    public void close() {
        SafeClose.close(cursor);
        cursor = null;
        peeked = null;
    }
}
