package io.otedama.storage.replica;

import static io.otedama.operation.Operation.REPLICA_JOIN;

import io.otedama.error.JournalException;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One Raft log entry: either the start of a leadership (one node's period as leader), or consecutive journal records.
 * The layout gives each field's offset, name and size in bytes.
 *
 * <pre>
 *   0 format 1 | 1 leadership 8 | 9 sequence of the first record 8 | 17 before this sequence the journal may be archived 8
 *   25 records, none in the entry that starts a leadership
 * </pre>
 *
 * <p>Only the latest leadership may write, so every node ignores a late entry from an earlier one. A node announces the
 * formats that it reads with the following entry, which earlier versions ignore in the same way:
 *
 * <pre>
 *   0 format 1 | 1 -1 8 | 9 newest format of a BOOT that it reads 8 | 17 reserved 8 | 25 its name
 * </pre>
 */
final class BatchEntry {
    /** The maximum size of an entry. It must stay below 4 MB, because a larger entry makes the leader step down. */
    static final int MAX_BYTES = 1 << 20;

    static final int HEADER_BYTES = 25;
    private static final byte FORMAT = 1;
    private static final long ANNOUNCEMENT = -1;
    private static final int LEADERSHIP_OFFSET = 1;
    private static final int FIRST_OFFSET = 9;
    private static final int ARCHIVE_OFFSET = 17;

    private final ByteBuffer bytes;

    /** Wraps an encoded entry for reading. */
    BatchEntry(ByteBuffer bytes) {
        this.bytes = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Starts a new entry in a buffer of {@link #MAX_BYTES}. */
    static ByteBuffer start(long leadership, long first, long archiveBefore) {
        return start(LittleEndian.bytes(MAX_BYTES), leadership, first, archiveBefore);
    }

    /** Like {@link #start(long, long, long)}, but reuses the given buffer. */
    static ByteBuffer start(ByteBuffer buffer, long leadership, long first, long archiveBefore) {
        return buffer.clear().put(FORMAT).putLong(leadership).putLong(first).putLong(archiveBefore);
    }

    /** Encodes the entry with which a node announces the journal format that it can read. */
    static ByteBuffer announcement(String nodeName, int format) {
        byte[] name = nodeName.getBytes(StandardCharsets.US_ASCII);
        return start(LittleEndian.bytes(HEADER_BYTES + name.length), ANNOUNCEMENT, format, 0)
                .put(name)
                .flip();
    }

    /** Appends a record to an entry. Returns false if the entry has no room for it. */
    static boolean add(ByteBuffer entry, RecordView record, long sequence) {
        int length = record.length();
        if (entry.remaining() < length) {
            return false;
        }
        record.copyTo(entry, entry.position(), sequence);
        entry.position(entry.position() + length);
        return true;
    }

    /** Returns false if a later version wrote the entry in a format that this one cannot read. */
    boolean isSupportedFormat() {
        return bytes.get(0) == FORMAT;
    }

    long leadership() {
        return bytes.getLong(LEADERSHIP_OFFSET);
    }

    long first() {
        return bytes.getLong(FIRST_OFFSET);
    }

    /**
     * Returns the argument for {@code ShareJournal.archiveBefore}, or 0 if the leader's ledger has not reported one
     * yet.
     */
    long archiveBefore() {
        return bytes.getLong(ARCHIVE_OFFSET);
    }

    boolean isAnnouncement() {
        return leadership() == ANNOUNCEMENT;
    }

    /** Returns the name of the node that made this announcement. */
    String nodeName() {
        return StandardCharsets.US_ASCII
                .decode(bytes.duplicate().position(HEADER_BYTES))
                .toString();
    }

    boolean hasNoRecords() {
        return bytes.limit() == HEADER_BYTES;
    }

    /** Returns whether a record of any size would still fit, which shows that none was left out for lack of space. */
    boolean hasRoomForAnyRecord() {
        return MAX_BYTES - bytes.limit() >= RecordView.MAX_BYTES;
    }

    /** Passes the records from the given sequence onwards to the consumer. */
    void readFrom(long sequence, Consumer<RecordView> consumer) {
        RecordView record = new RecordView();
        for (int offset = HEADER_BYTES; offset < bytes.limit(); offset += record.length()) {
            record.wrap(bytes, offset);
            if (record.sequence() >= sequence) {
                consumer.accept(record);
            }
        }
    }

    /**
     * Verifies that these records, fetched from another node, include the local journal's last record. If not, they
     * belong to a different pool and must not be appended.
     *
     * @param last the last sequence of the local journal; 0 for an empty journal, which matches anything
     * @throws JournalException if that record differs or is missing from this entry
     */
    void requireMatchingRecord(ShareJournal journal, long last) {
        if (last > 0 && !matchesJournal(journal, last)) {
            throw new JournalException("record " + last
                    + " of this node's journal differs from the cluster's: move the journal away, and run "
                    + REPLICA_JOIN.command());
        }
    }

    /**
     * Returns whether the node from which this entry was fetched lacks the local journal's record at the given
     * sequence: its record differs, or its journal ends earlier. Returns false if either node has already deleted that
     * record.
     */
    boolean lacksRecord(ShareJournal journal, long sequence) {
        return sequence >= Math.max(1, journal.firstSequence())
                && (hasNoRecords() || (find(sequence) != null && !matchesJournal(journal, sequence)));
    }

    private boolean matchesJournal(ShareJournal journal, long sequence) {
        RecordView other = find(sequence);
        try (JournalCursor localCursor = journal.readFrom(sequence)) {
            return localCursor.next() && other != null && hasSameHeader(localCursor.record(), other);
        }
    }

    /** Compares only the record headers, because an archive may have truncated a share's hash. */
    private static boolean hasSameHeader(RecordView one, RecordView other) {
        return one.sequence() == other.sequence()
                && one.type() == other.type()
                && one.length() == other.length()
                && one.epochMillis() == other.epochMillis();
    }

    /** Returns the record with this sequence, or null if the entry does not contain it. */
    private @Nullable RecordView find(long sequence) {
        RecordView record = new RecordView();
        for (int offset = HEADER_BYTES; offset < bytes.limit(); offset += record.length()) {
            if (record.wrap(bytes, offset).sequence() == sequence) {
                return record;
            }
        }
        return null;
    }
}
