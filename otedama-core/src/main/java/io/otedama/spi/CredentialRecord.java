package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * A journal record of one of the {@link SharedCredentials}, or of its revocation.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length followed by
 * that many bytes of UTF-8.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       when the credential expires, in epoch milliseconds
 * 32      text    ID
 * next    text    content; empty if it is revoked
 * </pre>
 */
@Internal
public final class CredentialRecord extends RecordView {
    private static final int TEXTS_OFFSET = HEADER_BYTES + Long.BYTES;

    public CredentialRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static CredentialRecord of(RecordView record) {
        return (CredentialRecord) new CredentialRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static CredentialRecord of(long epochMillis, SharedCredentials.Entry entry) {
        ByteBuffer bytes = LittleEndian.bytes(TEXTS_OFFSET + utf8Bytes(entry.id()) + utf8Bytes(entry.content()));
        CredentialRecord record = new CredentialRecord();
        record.beginWithTexts(bytes, RecordType.CREDENTIAL, epochMillis, TEXTS_OFFSET, entry.id(), entry.content());
        bytes.putLong(HEADER_BYTES, entry.untilMillis());
        return record;
    }

    @Override
    Charset charset() {
        return StandardCharsets.UTF_8;
    }

    public SharedCredentials.Entry entry() {
        return new SharedCredentials.Entry(
                text(TEXTS_OFFSET), text(TEXTS_OFFSET, 1), buffer.getLong(offset + HEADER_BYTES));
    }
}
