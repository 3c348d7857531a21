package io.otedama.history;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.RecordView;
import io.otedama.spi.StorePosition;
import java.nio.ByteBuffer;

/**
 * A copy of the last record that a reader has applied, so that its position is hashed only when it is needed. Not
 * thread-safe.
 */
public final class LastRecord {
    private static final int INITIAL_BYTES = 1_024;

    private ByteBuffer bytes = LittleEndian.bytes(INITIAL_BYTES);

    public void set(RecordView record) {
        if (record.length() > bytes.capacity()) {
            bytes = LittleEndian.bytes(record.length());
        }
        record.copyTo(bytes, 0, record.sequence());
    }

    /** Returns the record; its length is 0 before the first. */
    public RecordView get() {
        return new RecordView().wrap(bytes, 0);
    }

    public StorePosition position() {
        return StorePosition.of(get());
    }
}
