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

/**
 * Queues job and block records until the next journal write, usually because a write failed. They cannot be dropped:
 * miners already have these jobs, and nodes already have these blocks. Journal thread only.
 */
final class JournalRetryQueue {
    /** Records that may wait: days of blocks in the largest pool, and far more jobs than miners can still work on. */
    static final int MAX_WAITING = 1 << 14;

    private final ErrorHandler errors;
    private final ArrayDeque<RecordView> waiting = new ArrayDeque<>();

    JournalRetryQueue(ErrorHandler errors) {
        this.errors = errors;
    }

    /** Appends all that wait, in front of the event's own record; stops at the first that the journal refuses. */
    void appendTo(ShareJournal journal, ShareEvent event) {
        for (RecordView record = waiting.peek(); record != null; record = waiting.peek()) {
            record.assignSequence(journal.append(record));
            event.preceding.add(record);
            waiting.remove();
        }
    }

    /** The youngest. False when a record of this type is not kept. */
    boolean add(RecordView record) {
        if (!isKept(record)) {
            return false;
        }
        waiting.add(record);
        keepWithinLimit();
        return true;
    }

    /** Taken back from the journal: older than all that wait. False when a record of this type is not kept. */
    boolean addFirst(RecordView record) {
        if (!isKept(record)) {
            return false;
        }
        waiting.addFirst(record);
        keepWithinLimit();
        return true;
    }

    int size() {
        return waiting.size();
    }

    /**
     * Introductions come again with the worker's next share; no job uses a coinbase split that was refused; a boot that could not be
     * recorded ends the start.
     */
    private static boolean isKept(RecordView record) {
        return switch (plain(record).type()) {
            case JOB, BLOCK -> true;
            default -> false;
        };
    }

    private static RecordView plain(RecordView record) {
        return record.type() == RecordType.MERGED ? ((MergedRecord) new MergedRecord().wrap(record)).record() : record;
    }

    /** Nothing is written any more: says which blocks the journal never got. */
    void end() {
        for (RecordView record : waiting) {
            RecordView plain = plain(record);
            if (plain.type() == RecordType.BLOCK) {
                BlockRecord block = (BlockRecord) new BlockRecord().wrap(plain);
                String kept = record.type() == RecordType.MERGED ? "merged/" : "blocks/";
                errors.onError(
                        "journal",
                        new JournalException("block " + block.hash() + " at height " + block.height() + " is "
                                + block.status() + ", but this could not be written to the journal; keep the " + kept
                                + " directory, and free disk space before the next start"),
                        false);
            }
        }
    }

    /** The oldest job leaves, on which nobody works any more. A block does only where no job waits, and that is reported. */
    private void keepWithinLimit() {
        if (waiting.size() <= MAX_WAITING) {
            return;
        }
        for (Iterator<RecordView> oldest = waiting.iterator(); oldest.hasNext(); ) {
            if (oldest.next().type() == RecordType.JOB) {
                oldest.remove();
                return;
            }
        }
        RecordView lost = waiting.remove(); // later ones of the same block say all that it said
        errors.onError(
                "journal",
                new JournalException("journal retry queue overflowed (" + MAX_WAITING
                        + " records); dropped a record of type " + lost.type() + ", time " + lost.epochMillis()),
                false);
    }
}
