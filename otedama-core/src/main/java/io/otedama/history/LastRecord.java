package io.otedama.history;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StorePosition;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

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
        return position(get(), true);
    }

    /**
     * Computes the position of a record. A journal may truncate a share's hash while a reader is positioned there, so
     * the hash is not part of the position, although it was in older versions.
     */
    static StorePosition position(RecordView record, boolean truncatesHash) {
        byte[] bytes = new byte[record.length()];
        ByteBuffer copy = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        record.copyTo(copy, 0, record.sequence());
        if (truncatesHash && record.type() == RecordType.SHARE) {
            ((ShareRecord) new ShareRecord().wrap(copy, 0)).cutHash();
        }
        return new StorePosition(record.sequence(), LedgerSnapshot.digest(bytes));
    }
}
