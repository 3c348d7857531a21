package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.LittleEndian;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The header fields of a segment file or its archive. The random salt makes two instances equal only if they describe
 * the same file.
 *
 * @param version the frame format; 0 for an archive
 * @param salt mixed into the frame checksums
 * @param first sequence of the first record
 * @param voidFrom records of the previous segment from this sequence on were rolled back; 0 if none were
 * @param createdMillis creation time in epoch milliseconds
 * @param truncatesHashes whether its archive truncates the hashes of shares that were not blocks
 */
record Segment(int version, int salt, long first, long voidFrom, long createdMillis, boolean truncatesHashes) {
    static final String SUFFIX = ".seg";
    static final String ARCHIVE_SUFFIX = ".archive";
    static final String TEMP_SUFFIX = ".new";
    static final int HEADER_BYTES = 64;

    /** "OTEDJRNL" in ASCII, little-endian. */
    private static final long MAGIC = 0x4c4e524a4445544fL;

    private static final int VERSION_OFFSET = 8;
    private static final int FIRST_OFFSET = 16;
    private static final int CRC_OFFSET = 60;
    private static final int ARCHIVE_VERSION = 0;
    private static final int NAME_DIGITS = 20;

    /** Returns a placeholder for an archive whose header has not been read, so that only its name is known. */
    static Segment archive(long first) {
        return archive(first, 0, 0, false);
    }

    static Segment archive(long first, long voidFrom, long createdMillis, boolean truncatesHashes) {
        return new Segment(ARCHIVE_VERSION, 0, first, voidFrom, createdMillis, truncatesHashes);
    }

    /**
     * Encodes the segment header, whose layout is described in the package documentation and is the same in every
     * format version.
     */
    ByteBuffer header() {
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES);
        bytes.putLong(MAGIC).putInt(version).putInt(salt);
        bytes.putLong(first).putLong(voidFrom);
        bytes.putLong(createdMillis).putInt(truncatesHashes ? 1 : 0);
        return bytes.putInt(CRC_OFFSET, CheckedFile.crc(bytes.slice(0, CRC_OFFSET)))
                .rewind();
    }

    /**
     * Reads the header of the file called {@code name}.
     *
     * @throws JournalDamagedException if the header is corrupt. It cannot be a torn write, because a segment gets its
     *     final name only after its header is on disk
     * @throws JournalException if a newer version of Otedama wrote the file
     */
    static Segment read(JournalDisk disk, String name) throws IOException {
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES);
        try (JournalFile file = disk.open(name, false)) {
            if (file.read(bytes, 0) < HEADER_BYTES) {
                throw new JournalDamagedException(disk.describe(name), 0, "the file is shorter than its header");
            }
        }
        if (bytes.rewind().getLong() != MAGIC) {
            throw new JournalDamagedException(disk.describe(name), 0, "the header lacks the magic number of a segment");
        }
        if (bytes.getInt(CRC_OFFSET) != CheckedFile.crc(bytes.slice(0, CRC_OFFSET))) {
            throw new JournalDamagedException(
                    disk.describe(name), VERSION_OFFSET, "the header's checksum does not match");
        }
        Segment segment = new Segment(
                bytes.getInt(), bytes.getInt(), bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getInt() != 0);
        if (segment.version() < 1 || segment.version() > FrameFormat.CURRENT_VERSION) {
            throw new JournalException(disk.describe(name) + " has journal format " + segment.version()
                    + ", but this version of Otedama reads up to " + FrameFormat.CURRENT_VERSION
                    + "; use the version that wrote it");
        }
        if (segment.first() < 1 || !segment.name().equals(name)) {
            throw new JournalDamagedException(
                    disk.describe(name),
                    FIRST_OFFSET,
                    "the file name does not match the header, whose first sequence is " + segment.first());
        }
        return segment;
    }

    /**
     * Returns this segment with all header fields filled in. For an archive this reads the file, because the catalog
     * knows only its name.
     */
    Segment withHeader(JournalDisk disk) throws IOException {
        if (!isArchive()) {
            return this;
        }
        try (JournalFile file = disk.open(name(), false)) {
            return ArchiveHeader.read(file, disk.describe(name())).segment();
        }
    }

    boolean isArchive() {
        return version == ARCHIVE_VERSION;
    }

    String name() {
        return digits(first) + (isArchive() ? ARCHIVE_SUFFIX : SUFFIX);
    }

    static String name(long first) {
        return digits(first) + SUFFIX;
    }

    private static String digits(long first) {
        String digits = Long.toString(first);
        return "0".repeat(NAME_DIGITS - digits.length()) + digits;
    }

    static boolean isSegmentName(String name) {
        return isSegmentName(name, SUFFIX);
    }

    static boolean isArchiveName(String name) {
        return isSegmentName(name, ARCHIVE_SUFFIX);
    }

    private static boolean isSegmentName(String name, String suffix) {
        return name.length() == NAME_DIGITS + suffix.length()
                && name.endsWith(suffix)
                && name.chars().limit(NAME_DIGITS).allMatch(c -> c >= '0' && c <= '9');
    }

    /** Parses the first sequence from a file name. */
    static long firstSequenceOf(String name) {
        return Long.parseLong(name.substring(0, NAME_DIGITS));
    }
}
