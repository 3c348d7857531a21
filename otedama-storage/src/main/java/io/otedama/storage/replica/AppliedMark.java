package io.otedama.storage.replica;

import io.otedama.internal.BoundedFile;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The last Raft entry that is durable in the local journal. Earlier entries are not needed for a restart.
 *
 * @param term Raft term of that entry
 * @param index Raft index of that entry, -1 before the first
 * @param leadership identifies the leader's period of office; only entries from that period may follow this one
 */
record AppliedMark(long term, long index, long leadership) {
    static final AppliedMark NONE = new AppliedMark(0, -1, 0);
    static final int BYTES = 3 * Long.BYTES;

    /** The file also stores the journal's last sequence. Files written by earlier versions lack that field. */
    private static final int FILE_BYTES = BYTES + Long.BYTES;

    /**
     * Reads the mark from a file, or returns {@link #NONE} if the file does not exist.
     *
     * @throws IOException if the file is unreadable or corrupt
     */
    static AppliedMark read(Path file) throws IOException {
        return Files.exists(file) ? read(content(file)) : NONE;
    }

    /**
     * Returns the journal's last sequence at the time the file was written, or 0 if it is unknown.
     *
     * @throws IOException if the file is unreadable or corrupt
     */
    static long lastRecord(Path file) throws IOException {
        return Files.exists(file) ? content(file).getLong(BYTES) : 0;
    }

    private static ByteBuffer content(Path file) throws IOException {
        byte[] content = BoundedFile.read(file, BoundedFile.MIB);
        if (content.length != BYTES && content.length != FILE_BYTES) {
            throw new IOException(file + " is damaged: it has " + content.length + " bytes, not " + FILE_BYTES);
        }
        return ByteBuffer.wrap(Arrays.copyOf(content, FILE_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads a mark from the buffer's current position. */
    static AppliedMark read(ByteBuffer bytes) {
        bytes.order(ByteOrder.LITTLE_ENDIAN);
        return new AppliedMark(bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    void write(Path file, long lastRecord) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(FILE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        write(content);
        WholeFile.write(file, content.putLong(lastRecord).array());
    }

    void write(ByteBuffer bytes) {
        bytes.putLong(term).putLong(index).putLong(leadership);
    }
}
