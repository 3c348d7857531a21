package io.otedama.pipeline;

import io.otedama.error.ErrorHandler;
import io.otedama.error.JournalException;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.BiConsumer;

/**
 * Queues job and block records until the next journal write, usually because a write failed. They cannot be dropped:
 * miners already have these jobs, and nodes already have these blocks. Journal thread only.
 */
final class JournalRetryQueue {
    /** The queue's capacity: days of blocks in the largest pool, and far more jobs than miners can still work on. */
    static final int MAX_QUEUED = 1 << 14;

    private final ErrorHandler errors;
    private final ArrayDeque<RecordView> queue = new ArrayDeque<>();

    JournalRetryQueue(ErrorHandler errors) {
        this.errors = errors;
    }

    /**
     * Appends all queued records ahead of the event's own record. Stops at the first that the journal rejects.
     *
     * @param beforeEach appends whatever must precede a record
     */
    void appendTo(ShareJournal journal, ShareEvent event, BiConsumer<ShareEvent, RecordView> beforeEach) {
        for (RecordView record = queue.peek(); record != null; record = queue.peek()) {
            beforeEach.accept(event, record);
            record.assignSequence(journal.append(record));
            event.preceding.add(record);
            queue.remove();
        }
    }

    /** Adds a record at the end of the queue. Returns false if records of this type are not retried. */
    boolean add(RecordView record) {
        if (!isRetried(record)) {
            return false;
        }
        queue.add(record);
        enforceLimit();
        return true;
    }

    /**
     * Adds a record that the journal rolled back, and that is therefore older than all queued ones. Returns false if
     * records of this type are not retried.
     */
    boolean addFirst(RecordView record) {
        if (!isRetried(record)) {
            return false;
        }
        queue.addFirst(record);
        enforceLimit();
        return true;
    }

    int size() {
        return queue.size();
    }

    /**
     * Whether a record is retried. The others need not be: a worker's registration is written again with its next
     * share or block, no job uses a rejected coinbase split, and a failed boot record aborts the startup.
     */
    private static boolean isRetried(RecordView record) {
        return switch (unwrap(record).type()) {
            case JOB, BLOCK -> true;
            default -> false;
        };
    }

    private static RecordView unwrap(RecordView record) {
        return record.type() == RecordType.MERGED ? MergedRecord.of(record).record() : record;
    }

    /** Reports the blocks that never reached the journal. Called when writing has stopped. */
    void reportUnwritten() {
        for (RecordView record : queue) {
            RecordView unwrapped = unwrap(record);
            if (unwrapped.type() == RecordType.BLOCK) {
                BlockRecord block = BlockRecord.of(unwrapped);
                String directory = record.type() == RecordType.MERGED ? "merged/" : "blocks/";
                errors.onError(
                        "journal",
                        new JournalException("block " + block.hash() + " at height " + block.height() + " is "
                                + block.status() + ", but this could not be written to the journal; keep the "
                                + directory
                                + " directory, and free disk space before the next start"),
                        false);
            }
        }
    }

    /**
     * Drops the oldest job, on which nobody works any more, if the queue is over its limit. A block is dropped only if
     * no job is queued, and that is reported.
     */
    private void enforceLimit() {
        if (queue.size() <= MAX_QUEUED) {
            return;
        }
        for (Iterator<RecordView> oldest = queue.iterator(); oldest.hasNext(); ) {
            if (oldest.next().type() == RecordType.JOB) {
                oldest.remove();
                return;
            }
        }
        RecordView lost = queue.remove(); // Later records of the same block contain everything that this one did.
        errors.onError(
                "journal",
                new JournalException("journal retry queue overflowed (" + MAX_QUEUED
                        + " records); dropped a record of type " + lost.type() + ", time " + lost.epochMillis()),
                false);
    }
}
