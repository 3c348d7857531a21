package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads records in order across segments, up to the last readable one, and follows the writer. Not thread-safe. */
final class SegmentCursor implements JournalCursor {
    private final JournalDisk disk;
    private final LongSupplier readLimit;
    private final Supplier<SegmentCatalog> catalogs;
    private final boolean withShares;
    private final RecordView record = new RecordView();
    private long next;
    private long limit;
    private long segmentEnd;
    private @Nullable Segment segment;
    private @Nullable RecordFile reader;

    /**
     * @param readLimit supplies the last readable sequence, which never decreases
     * @param catalogs supplies the catalog, which covers every sequence that {@code readLimit} has returned so far
     * @param withShares if false, shares are skipped, which is fast in archives
     * @throws JournalException if {@code from} is neither in the journal nor the next sequence to be written
     */
    SegmentCursor(
            JournalDisk disk,
            LongSupplier readLimit,
            Supplier<SegmentCatalog> catalogs,
            long from,
            boolean withShares) {
        long last = readLimit.getAsLong();
        long first = catalogs.get().firstSequence();
        if (from < first || from > last + 1) {
            throw new JournalException("sequence " + from + " is not in journal " + disk.describe("") + ": it holds "
                    + first + " to " + last);
        }
        this.disk = disk;
        this.readLimit = readLimit;
        this.catalogs = catalogs;
        this.withShares = withShares;
        this.next = from;
    }

    @Override
    public boolean next() {
        try {
            boolean found;
            do {
                found = nextRecord();
            } while (found && !withShares && record.type() == RecordType.SHARE);
            return found;
        } catch (IOException e) {
            throw new JournalException(
                    "cannot read sequence " + next + " of journal " + disk.describe("") + ": " + e.getMessage(), e);
        }
    }

    private boolean nextRecord() throws IOException {
        RecordFile records;
        do {
            if (next > limit && !refresh()) {
                return false;
            }
            records = reader;
            if (records == null || next > segmentEnd) {
                records = open(catalogs.get());
            }
            next += withShares ? 0 : records.skipShares();
        } while (next > segmentEnd);
        if (!advance(records, next)) {
            records = openRewritten(records);
        }
        record.wrap(records.record());
        next++;
        return true;
    }

    /** Refreshes the read limit. Returns false if there are no new records. */
    private boolean refresh() throws IOException {
        long last = readLimit.getAsLong();
        if (last < next) {
            return false;
        }
        limit = last;
        SegmentCatalog catalog = catalogs.get();
        if (reader != null && catalog.segmentContaining(next).equals(segment)) {
            reader.discardReadAhead();
            segmentEnd = catalog.lastSequenceOf(catalog.segmentContaining(next));
        } else {
            open(catalog);
        }
        return true;
    }

    private RecordFile open(SegmentCatalog catalog) throws IOException {
        close();
        Segment containing = catalog.segmentContaining(next);
        RecordFile records;
        try {
            records = RecordFile.open(disk, containing);
        } catch (NoSuchFileException e) {
            throw new JournalException("sequence " + next + " was deleted before it could be read", e);
        }
        segment = containing;
        segmentEnd = catalog.lastSequenceOf(containing);
        reader = records;
        for (long skipped = records.skipTowards(next); skipped < next; skipped++) {
            if (!advance(records, skipped)) {
                throw damaged(records, skipped);
            }
        }
        return records;
    }

    /**
     * Finds the next record in the following segment. A segment whose fsync failed may lose data, but all its
     * acknowledged, unsynced records were rewritten to the next one.
     */
    private RecordFile openRewritten(RecordFile broken) throws IOException {
        // The catalog is only guaranteed to be as recent as the last limit that was read.
        limit = readLimit.getAsLong();
        SegmentCatalog catalog = catalogs.get();
        if (catalog.segmentContaining(next).equals(segment)) {
            throw damaged(broken, next);
        }
        RecordFile records = open(catalog);
        if (!advance(records, next)) {
            throw damaged(records, next);
        }
        return records;
    }

    /** Advances by one record. Returns false if the expected record is not there. */
    private static boolean advance(RecordFile records, long expected) throws IOException {
        return records.next() && records.sequence() == expected;
    }

    /**
     * Returns the exception for a missing record. Every record up to the limit was once durable, so its absence means
     * damage.
     */
    private JournalDamagedException damaged(RecordFile records, long expected) {
        String name = segment == null ? "" : segment.name();
        return new JournalDamagedException(
                disk.describe(name), records.offset(), "record " + expected + " is missing or unreadable");
    }

    @Override
    public RecordView record() {
        return record;
    }

    @Override
    public void close() {
        RecordFile current = reader;
        reader = null;
        segment = null;
        if (current != null) {
            try {
                current.close();
            } catch (IOException e) {
                throw new JournalException("cannot close a journal segment: " + e.getMessage(), e);
            }
        }
    }
}
