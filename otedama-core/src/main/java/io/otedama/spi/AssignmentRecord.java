package io.otedama.spi;

import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record of the operator's decision to share an unassigned receipt over a range of days. Days are counted
 * from 1970-01-01, and both ends are included.
 *
 * <pre>
 *   24 txid 32 | 56 first day 8 | 64 last day 8 | 72 texts, each length 2 and ASCII: address, reason | end
 * </pre>
 */
public final class AssignmentRecord extends RecordView {
    private static final int ADDRESS_OFFSET = 72;

    public AssignmentRecord() {}

    /** Creates a record in a buffer of its own. */
    public static AssignmentRecord of(
            long epochMillis, Hash256 txid, String address, long firstDay, long lastDay, String reason) {
        ByteBuffer bytes = LittleEndian.bytes(ADDRESS_OFFSET + textBytes(address) + textBytes(reason));
        AssignmentRecord record = new AssignmentRecord();
        record.beginWithTexts(bytes, RecordType.ASSIGNMENT, epochMillis, ADDRESS_OFFSET, address, reason);
        record.putHash(24, txid);
        bytes.putLong(56, firstDay).putLong(64, lastDay);
        return record;
    }

    public Hash256 txid() {
        return hash(24);
    }

    public long firstDay() {
        return buffer.getLong(offset + 56);
    }

    public long lastDay() {
        return buffer.getLong(offset + 64);
    }

    public String address() {
        return text(ADDRESS_OFFSET);
    }

    public String reason() {
        return text(ADDRESS_OFFSET, 1);
    }
}
