package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.LittleEndian;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The 96-byte header of a journal archive; the package documentation describes the layout.
 *
 * @param segment the segment that was archived
 * @param last sequence of the last record
 * @param firstMillis time of the first record in epoch milliseconds; 0 if there is none
 * @param lastMillis time of the last record
 * @param shares number of share records
 * @param others number of other records
 */
record ArchiveHeader(Segment segment, long last, long firstMillis, long lastMillis, long shares, long others) {
    static final int BYTES = 96;
    static final int FORMAT = 1;

    /** "OTEDARCH" in ASCII, little-endian. */
    private static final long MAGIC = 0x484352414445544fL;

    private static final int CRC_OFFSET = 92;

    ByteBuffer encode() {
        ByteBuffer bytes = LittleEndian.bytes(BYTES);
        bytes.putLong(MAGIC).putInt(FORMAT).putInt(segment.truncatesHashes() ? 1 : 0);
        bytes.putLong(segment.first()).putLong(last);
        bytes.putLong(segment.voidFrom()).putLong(segment.createdMillis());
        bytes.putLong(firstMillis).putLong(lastMillis).putLong(shares).putLong(others);
        return bytes.putInt(CRC_OFFSET, CheckedFile.crc(bytes.slice(0, CRC_OFFSET)))
                .rewind();
    }

    /**
     * Reads and validates the header of an archive.
     *
     * @param name the file name to use in messages
     * @throws JournalDamagedException if the header is corrupt. It cannot be a torn write, because an archive gets its
     *     final name only after it is fully on disk
     * @throws JournalException if a newer version of Otedama wrote the file
     */
    static ArchiveHeader read(JournalFile file, String name) throws IOException {
        ByteBuffer bytes = LittleEndian.bytes(BYTES);
        if (file.read(bytes, 0) < BYTES
                || bytes.rewind().getLong() != MAGIC
                || bytes.getInt(CRC_OFFSET) != CheckedFile.crc(bytes.slice(0, CRC_OFFSET))) {
            throw new JournalDamagedException(name, 0, "the archive header is corrupt");
        }
        int version = bytes.getInt();
        if (version != FORMAT) {
            throw new JournalException(name + " has archive format " + version + ", but this version of Otedama reads "
                    + FORMAT + "; use the version that wrote it");
        }
        boolean truncatesHashes = bytes.getInt() != 0;
        long first = bytes.getLong();
        long last = bytes.getLong();
        Segment segment = Segment.archive(first, bytes.getLong(), bytes.getLong(), truncatesHashes);
        return new ArchiveHeader(segment, last, bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }
}
