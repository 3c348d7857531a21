package io.otedama.spi;

import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record that registers a worker: it assigns the id used in share records and names the account to credit. It
 * precedes the worker's first share.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      4       worker id
 * 28      text    worker name (at most 255 characters)
 * next    text    account (at most 127 characters)
 * </pre>
 */
public final class WorkerRecord extends RecordView {
    private static final int NAME_OFFSET = 28;

    public WorkerRecord() {}

    /**
     * Encodes the record into the buffer.
     *
     * @param name the user name as sent
     * @param account the canonical account name
     */
    public WorkerRecord encode(ByteBuffer bytes, long epochMillis, int workerId, String name, String account) {
        beginWithTexts(bytes, RecordType.WORKER, epochMillis, NAME_OFFSET, name, account);
        bytes.putInt(24, workerId);
        return this;
    }

    /** Like {@link #encode}, into a newly allocated buffer. */
    public static WorkerRecord of(long epochMillis, int workerId, String name, String account) {
        ByteBuffer bytes = LittleEndian.bytes(NAME_OFFSET + textBytes(name) + textBytes(account));
        return new WorkerRecord().encode(bytes, epochMillis, workerId, name, account);
    }

    public int workerId() {
        return buffer.getInt(offset + 24);
    }

    public String workerName() {
        return text(NAME_OFFSET);
    }

    public String account() {
        return text(NAME_OFFSET, 1);
    }
}
