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
 * Writes what the members agreed on into the journal of this machine. All members come to the same journal, also when
 * entries are given again. A witness only learns who may write. One thread.
 */
final class AgreedWriter {
    private static final Logger LOG = LoggerFactory.getLogger(AgreedWriter.class);
    private static final long RETRY_MS = 500;
    private static final String UPDATE = ": install the version of the others here";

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
    AgreedWriter(@Nullable ShareJournal journal, long leadership, ReplicaFormats formats) {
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
     * @throws IllegalStateException when this member cannot go on: its journal lacks records, or a later version has made the entry
     */
    boolean apply(BatchEntry entry) {
        if (!entry.isKnown()) {
            throw unknown("another member writes what this version does not know");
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

    /** What the others write and this version does not know; empty when it knows all. Any thread. */
    String unknown() {
        return formats.written() > formats.own()
                ? "the pool's journal has what this version does not know" + UPDATE
                : unknown;
    }

    /** This member ends here, since it would keep what it cannot read. */
    private IllegalStateException unknown(String what) {
        unknown = what + UPDATE;
        return new IllegalStateException(unknown);
    }

    /** Why this machine does not take records; empty when it does. Any thread. */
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
            LOG.debug("of a later version", e);
        }
        throw unknown("from record " + record.sequence() + " on the pool writes what this version does not know");
    }

    /**
     * Keeps the records that are not there yet. On a full disk it waits for room: an exception would end this member.
     * One at a time, as copies come from another thread.
     */
    synchronized void write(BatchEntry entry) {
        if (journal == null) {
            return;
        }
        long last = journal.durableSequence();
        if (entry.first() > last + 1) {
            throw new IllegalStateException("the journal of this machine lacks records " + (last + 1) + " to "
                    + (entry.first() - 1) + ": empty it, and let the machine join again");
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
                    LOG.error("the journal of this machine takes no records, tried again until it does", e);
                }
                trouble = String.valueOf(e.getMessage());
                if (closed || !Threads.sleep(RETRY_MS)) {
                    throw e;
                }
            }
        }
    }

    /** Gives up what it waits for. Any thread. */
    void close() {
        closed = true;
    }
}
