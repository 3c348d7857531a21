package io.otedama.offline;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A view of a journal whose sequence numbers leave room for records that it does not have: {@code reserved} numbers at the
 * start, and one before each record.
 */
record RenumberedJournal(JournalSource recorded, long reserved) implements JournalSource {
    long renumber(long recordedSequence) {
        return reserved + 2 * recordedSequence;
    }

    @Override
    public long firstSequence() {
        return 1;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new Cursor(recorded.readFrom(Math.max(recorded.firstSequence(), (sequence - reserved + 1) / 2)));
    }

    /** Gives records another sequence without changing the originals. Not thread-safe. */
    static final class Copier {
        private final RecordView copy = new RecordView();
        private ByteBuffer bytes = ByteBuffer.allocate(0);

        /** Returns a copy that is valid until the next call. */
        RecordView copy(RecordView record, long sequence) {
            if (record.length() > bytes.capacity()) {
                bytes = ByteBuffer.allocate(2 * record.length()).order(ByteOrder.LITTLE_ENDIAN);
            }
            record.copyTo(bytes, 0, sequence);
            return copy.wrap(bytes, 0);
        }
    }

    private final class Cursor implements JournalCursor {
        private final JournalCursor records;
        private final Copier copier = new Copier();

        private Cursor(JournalCursor records) {
            this.records = records;
        }

        @Override
        public boolean next() {
            return records.next();
        }

        @Override
        public RecordView record() {
            return copier.copy(records.record(), renumber(records.record().sequence()));
        }

        @Override
        public void close() {
            records.close();
        }
    }
}
