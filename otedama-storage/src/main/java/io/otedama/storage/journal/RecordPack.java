package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Packs consecutive records, with their whole hashes, into the columns of an archive block. Not thread-safe. */
@Internal
public final class RecordPack {
    private static final int FULL_BYTES = 2 << 20;

    private final ArchiveColumns columns = new ArchiveColumns();
    private ByteBuffer copy = LittleEndian.bytes(1_024);
    private int count;

    public RecordPack() {}

    public void add(RecordView record) {
        if (record.length() > copy.capacity()) {
            copy = LittleEndian.bytes(record.length());
        }
        record.copyTo(copy, 0, record.sequence());
        columns.add(copy, 0);
        count++;
    }

    /** Returns whether the pack should get no more records. It exceeds 2 MiB by at most one record then. */
    public boolean isFull() {
        return count >= ArchiveWriter.MAX_BLOCK_RECORDS || columns.size() >= FULL_BYTES;
    }

    /** Returns the packed records, uncompressed, and empties this pack. */
    public byte[] drain() {
        count = 0;
        return columns.drainBlock();
    }

    /**
     * Unpacks records. Malformed input causes an unchecked exception.
     *
     * @param first the sequence of the first packed record
     * @param last that of the last one
     * @param reader receives a reused view
     */
    public static void forEach(byte[] packed, long first, long last, Consumer<RecordView> reader) {
        ArchiveColumns.Reader records = new ArchiveColumns.Reader(packed, first);
        RecordView record = new RecordView();
        for (long sequence = first; sequence <= last; sequence++) {
            records.next(record);
            reader.accept(record);
        }
    }
}
