package io.otedama.storage.journal;

import java.io.IOException;

/**
 * A segment file and what its header says, or the archive that it has become. Two are equal only when they are the same file: the salt
 * differs otherwise.
 *
 * @param version of the frames' format; 0 of an archive
 * @param salt of the frames' checksums
 * @param first sequence of its first record
 * @param voidFrom from this sequence on the segment before is not read; 0 when nothing of it was taken back
 * @param createdMillis since 1970
 * @param cutsHashes whether its archive keeps only the first bytes of the hashes of shares that were no blocks
 */
record Segment(int version, int salt, long first, long voidFrom, long createdMillis, boolean cutsHashes) {
    static final String SUFFIX = ".seg";
    static final String ARCHIVE_SUFFIX = ".archive";
    static final String UNFINISHED = ".new";
    private static final int ARCHIVE = 0;
    private static final int DIGITS = 20;

    /** Of which only the name is known. */
    static Segment archive(long first) {
        return archive(first, 0, 0, false);
    }

    static Segment archive(long first, long voidFrom, long createdMillis, boolean cutsHashes) {
        return new Segment(ARCHIVE, 0, first, voidFrom, createdMillis, cutsHashes);
    }

    /** With all that its header says: of an archive a catalog knows the name alone. */
    Segment withHeader(JournalDisk disk) throws IOException {
        if (!isArchive()) {
            return this;
        }
        try (JournalFile file = disk.open(name(), false)) {
            return ArchiveHeader.read(file, disk.describe(name())).segment();
        }
    }

    boolean isArchive() {
        return version == ARCHIVE;
    }

    String name() {
        return digits(first) + (isArchive() ? ARCHIVE_SUFFIX : SUFFIX);
    }

    static String name(long first) {
        return digits(first) + SUFFIX;
    }

    private static String digits(long first) {
        String digits = Long.toString(first);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    static boolean isName(String name) {
        return isName(name, SUFFIX);
    }

    static boolean isArchiveName(String name) {
        return isName(name, ARCHIVE_SUFFIX);
    }

    private static boolean isName(String name, String suffix) {
        return name.length() == DIGITS + suffix.length()
                && name.endsWith(suffix)
                && name.chars().limit(DIGITS).allMatch(c -> c >= '0' && c <= '9');
    }

    /** The first sequence that a file's name says. */
    static long firstOf(String name) {
        return Long.parseLong(name.substring(0, DIGITS));
    }
}
