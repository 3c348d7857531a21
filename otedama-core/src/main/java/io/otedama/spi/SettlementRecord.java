package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record of the total that the application has ever credited to a named account in its own ledger.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       version of the account against which the settlement was checked
 * 32      8       total ever settled, in base units
 * 40      text    name of the account
 * </pre>
 */
@Internal
public final class SettlementRecord extends RecordView {
    private static final int NAME_OFFSET = 40;

    public SettlementRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static SettlementRecord of(RecordView record) {
        return (SettlementRecord) new SettlementRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static SettlementRecord of(long epochMillis, String account, long version, long total) {
        ByteBuffer bytes = LittleEndian.bytes(NAME_OFFSET + textBytes(account));
        SettlementRecord record = new SettlementRecord();
        record.beginWithTexts(bytes, RecordType.SETTLEMENT, epochMillis, NAME_OFFSET, account);
        bytes.putLong(24, version).putLong(32, total);
        return record;
    }

    public long version() {
        return buffer.getLong(offset + 24);
    }

    public long total() {
        return buffer.getLong(offset + 32);
    }

    public String account() {
        return text(NAME_OFFSET);
    }
}
