package io.otedama.spi;

import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record that registers a worker: it assigns the id used in share records and names the account to credit. It
 * precedes the worker's first share.
 *
 * <pre>
 *   24 worker id 4 | 28 name length 2, name (ASCII, at most 255) | account length 2, account (ASCII, at most 127) | end
 * </pre>
 */
public final class WorkerRecord extends RecordView {
    private static final int NAME_OFFSET = 28;

    public WorkerRecord() {}

    /**
     * @param name the user name as sent
     * @param account canonical text of the account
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
