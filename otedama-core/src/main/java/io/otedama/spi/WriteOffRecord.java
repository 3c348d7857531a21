package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * A journal record of the operator's decision that an upstream pool will never pay for a range of days. Days are
 * counted from 1970-01-01, and both ends are included.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many bytes of UTF-8.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       first day
 * 32      8       last day
 * 40      text    address of the earnings account
 * next    text    reason
 * </pre>
 */
@Internal
public final class WriteOffRecord extends RecordView {
    private static final int ADDRESS_OFFSET = 40;

    public WriteOffRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static WriteOffRecord of(RecordView record) {
        return (WriteOffRecord) new WriteOffRecord().wrap(record);
    }

    @Override
    Charset charset() {
        return StandardCharsets.UTF_8;
    }

    /** Creates a record in a buffer of its own. */
    public static WriteOffRecord of(long epochMillis, String address, long firstDay, long lastDay, String reason) {
        ByteBuffer bytes = LittleEndian.bytes(ADDRESS_OFFSET + textBytes(address) + utf8Bytes(reason));
        WriteOffRecord record = new WriteOffRecord();
        record.beginWithTexts(bytes, RecordType.WRITE_OFF, epochMillis, ADDRESS_OFFSET, address, reason);
        bytes.putLong(24, firstDay).putLong(32, lastDay);
        return record;
    }

    public long firstDay() {
        return buffer.getLong(offset + 24);
    }

    public long lastDay() {
        return buffer.getLong(offset + 32);
    }

    public String address() {
        return text(ADDRESS_OFFSET);
    }

    public String reason() {
        return text(ADDRESS_OFFSET, 1);
    }
}
