package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.CheckedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The first 96 bytes of an archive; drawn in this package's description.
 *
 * @param segment that it was made of
 * @param last sequence of its last record
 * @param firstMillis time of the first record, since 1970; 0 without one
 * @param lastMillis of the last record
 * @param shares how many
 * @param others how many other records
 */
record ArchiveHeader(Segment segment, long last, long firstMillis, long lastMillis, long shares, long others) {
    static final int BYTES = 96;
    static final int FORMAT = 1;

    /** "OTEDARCH", first letter in the lowest byte. */
    private static final long MAGIC = 0x484352414445544fL;

    private static final int VERSION = 8;
    private static final int CUT = 12;
    private static final int FIRST = 16;
    private static final int LAST = 24;
    private static final int VOID_FROM = 32;
    private static final int CREATED = 40;
    private static final int FIRST_MILLIS = 48;
    private static final int LAST_MILLIS = 56;
    private static final int SHARES = 64;
    private static final int OTHERS = 72;
    private static final int CRC = 92;

    ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putLong(0, MAGIC).putInt(VERSION, FORMAT).putInt(CUT, segment.cutsHashes() ? 1 : 0);
        bytes.putLong(FIRST, segment.first()).putLong(LAST, last);
        bytes.putLong(VOID_FROM, segment.voidFrom()).putLong(CREATED, segment.createdMillis());
        bytes.putLong(FIRST_MILLIS, firstMillis).putLong(LAST_MILLIS, lastMillis);
        bytes.putLong(SHARES, shares).putLong(OTHERS, others);
        return bytes.putInt(CRC, CheckedFile.crc(bytes.slice(0, CRC)));
    }

    /** Of an archive of which only the name is known. */
    static ArchiveHeader of(JournalDisk disk, Segment archive) throws IOException {
        try (JournalFile file = disk.open(archive.name(), false)) {
            return read(file, disk.describe(archive.name()));
        }
    }

    /**
     * @param name as messages have it
     * @throws JournalDamagedException when it is not what was written; a file gets its name after all of it is on disk
     * @throws JournalException when a newer Otedama wrote it
     */
    static ArchiveHeader read(JournalFile file, String name) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        if (file.read(bytes, 0) < BYTES
                || bytes.getLong(0) != MAGIC
                || bytes.getInt(CRC) != CheckedFile.crc(bytes.slice(0, CRC))) {
            throw new JournalDamagedException(name, 0, "the header of the archive is not what was written");
        }
        int version = bytes.getInt(VERSION);
        if (version != FORMAT) {
            throw new JournalException(name + " has archive format " + version + ", this Otedama reads " + FORMAT
                    + "; use the version that wrote it");
        }
        Segment segment = Segment.archive(
                bytes.getLong(FIRST), bytes.getLong(VOID_FROM), bytes.getLong(CREATED), bytes.getInt(CUT) != 0);
        return new ArchiveHeader(
                segment,
                bytes.getLong(LAST),
                bytes.getLong(FIRST_MILLIS),
                bytes.getLong(LAST_MILLIS),
                bytes.getLong(SHARES),
                bytes.getLong(OTHERS));
    }
}
