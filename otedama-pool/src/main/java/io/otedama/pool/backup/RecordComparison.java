package io.otedama.pool.backup;

import io.otedama.internal.LittleEndian;
import io.otedama.internal.SafeClose;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Compares the records of consecutive log objects with a journal. It allocates nothing per record. Not thread-safe. */
final class RecordComparison implements AutoCloseable {
    private final JournalSource journal;
    private final long firstSequence;
    private final ShareRecord share = new ShareRecord();
    private final ByteBuffer storedBytes = LittleEndian.bytes(RecordView.MAX_BYTES);
    private final ByteBuffer ownBytes = LittleEndian.bytes(RecordView.MAX_BYTES);
    private @Nullable JournalCursor own;

    /** The first record that differs; 0 if none does. */
    private long difference;

    RecordComparison(JournalSource journal) {
        this.journal = journal;
        this.firstSequence = journal.firstSequence();
    }

    void requireEqual(LogObject object) throws DamagedObjectException {
        object.forEachRecord(this::compare);
        if (difference != 0) {
            throw new DamagedObjectException(
                    object.name().objectName(), "differs from the journal at record " + difference);
        }
    }

    private void compare(RecordView stored) {
        if (difference != 0 || stored.sequence() < firstSequence) {
            return; // The hashes that link the log still cover records that the journal has deleted.
        }
        if (own == null) {
            own = journal.readFrom(stored.sequence());
        }
        if (!own.next() || !comparable(own.record(), ownBytes).equals(comparable(stored, storedBytes))) {
            difference = stored.sequence();
        }
    }

    /** Copies a record without the part of a share's hash that archiving drops. */
    private ByteBuffer comparable(RecordView record, ByteBuffer copy) {
        record.copyTo(copy.clear(), 0, record.sequence());
        if (record.type() == RecordType.SHARE) {
            share.wrap(copy, 0);
            share.cutHash();
        }
        return copy.limit(record.length());
    }

    @Override
    public void close() {
        SafeClose.close(own);
    }
}
