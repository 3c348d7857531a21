package io.otedama.storage.replica;

import io.otedama.error.JournalException;
import io.otedama.internal.Threads;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed Raft entries to this cluster node's journal. Applying is idempotent, so all nodes end up with the
 * same journal even when entries are replayed. On a witness it only tracks which leadership may write. Not thread-safe.
 */
final class CommittedEntryWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CommittedEntryWriter.class);
    private static final long RETRY_MS = 500;
    private static final String UPDATE = ": upgrade this node to the version of the others";

    private final @Nullable ShareJournal journal;
    private final ReplicaFormats formats;
    private long leadership;
    private long archived;
    private volatile String unknown = "";
    private volatile String trouble = "";
    private volatile boolean closed;

    /**
     * @param journal null on a witness
     * @param leadership that may write, before the first entry
     */
    CommittedEntryWriter(@Nullable ShareJournal journal, long leadership, ReplicaFormats formats) {
        this.leadership = leadership;
        this.journal = journal;
        this.formats = formats;
    }

    /** The one that may write. */
    long leadership() {
        return leadership;
    }

    /** From here on only this one may write. */
    void lead(long next) {
        leadership = next;
    }

    /**
     * Returns false when another leadership has begun since the entry was made: then it counts for nobody.
     *
     * @throws IllegalStateException when this node cannot go on: its journal lacks records, or a later version has made the entry
     */
    boolean apply(BatchEntry entry) {
        if (!entry.isKnown()) {
            throw unknown("another cluster node writes a format that this version does not support");
        }
        if (entry.isStatement()) {
            if (journal != null) {
                formats.say(entry.member(), (int) entry.first());
            }
            return true;
        }
        if (entry.isBegin()) {
            lead(entry.leadership());
            return true;
        }
        if (entry.leadership() != leadership) {
            return false;
        }
        write(entry);
        return true;
    }

    /** What the others write and this version does not know; empty when it knows all. Thread-safe. */
    String unknown() {
        return formats.written() > formats.own()
                ? "the cluster's journal contains a format that this version does not support" + UPDATE
                : unknown;
    }

    /** This node ends here, since it would keep what it cannot read. */
    private IllegalStateException unknown(String what) {
        unknown = what + UPDATE;
        return new IllegalStateException(unknown);
    }

    /** Why this node does not take records; empty when it does. Thread-safe. */
    String trouble() {
        return trouble;
    }

    /** Before any of them is in the journal. */
    private void requireKnown(RecordView record) {
        try {
            if (record.type() != RecordType.BOOT) {
                return;
            }
            if (record.format() <= formats.own()) {
                formats.write(record.format());
                return;
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("Cannot decode data written by a later version", e);
        }
        throw unknown("from record " + record.sequence()
                + " on, the leader writes a format that this version does not support");
    }

    /**
     * Keeps the records that are not there yet. On a full disk it waits for room: an exception would end this node.
     * One at a time, as copies come from another thread.
     */
    synchronized void write(BatchEntry entry) {
        if (journal == null) {
            return;
        }
        long last = journal.durableSequence();
        if (entry.first() > last + 1) {
            throw new IllegalStateException("the journal of this cluster node lacks records " + (last + 1) + " to "
                    + (entry.first() - 1) + ": empty it, and run `replica join`");
        }
        entry.readFrom(last + 1, this::requireKnown);
        while (true) {
            try {
                entry.readFrom(journal.durableSequence() + 1, journal::append);
                journal.flush();
                trouble = "";
                if (entry.archiveBefore() > archived) {
                    archived = entry.archiveBefore();
                    journal.archiveBefore(archived);
                }
                return;
            } catch (JournalException e) {
                if (trouble.isEmpty()) {
                    LOG.error("Cannot write replicated records to this node's journal; retrying until it succeeds", e);
                }
                trouble = String.valueOf(e.getMessage());
                if (closed || !Threads.sleep(RETRY_MS)) {
                    throw e;
                }
            }
        }
    }

    /** Gives up what it waits for. Thread-safe. */
    void close() {
        closed = true;
    }
}
