package io.otedama.storage.replica;

import io.otedama.internal.Log;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Checks the Raft log before Ratis opens it, and truncates a last entry that a power loss has torn.
 *
 * <p>Ratis preallocates its segments with zeros, so it sees a torn write as a wrong checksum. It can then either refuse
 * to start or drop everything from that entry on, which after real damage would include committed entries. This class
 * distinguishes the two: an entry is torn only if it is in the open segment and no intact entry follows it. Its fsync
 * never returned, so this node has not acknowledged it.
 *
 * <pre>
 *   segment:  "RaftLog1"  entry ...  zeros
 *   entry:    length (varint)  protobuf message  CRC-32C of both (4 bytes, big-endian)
 * </pre>
 */
final class RaftLogRecovery {
    private static final Log LOG = Log.of(RaftLogRecovery.class);
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final String OPEN_SEGMENT = "log_inprogress_";
    private static final int MAX_VARINT_BYTES = 5;

    /**
     * The first byte of every entry, which is the protobuf tag of its term (field 1). Checking it avoids most checksum
     * computations when searching for an entry.
     */
    private static final byte TERM_TAG = 0x08;

    private static final int NO_ENTRY = -1;

    private RaftLogRecovery() {}

    /**
     * Checks every segment of the Raft log.
     *
     * @param segments the directory of the log's segments, which no Ratis server may have open
     * @throws IOException if the log is damaged before its last entry; the damaged segment is left unchanged
     */
    static void recover(Path segments) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(segments, "log_*[0-9]")) {
            for (Path file : files) {
                recoverSegment(file);
            }
        }
    }

    private static void recoverSegment(Path file) throws IOException {
        byte[] segment = Files.readAllBytes(file);
        int intactBytes = intactBytes(segment);
        if (isZeroFrom(segment, intactBytes)) {
            return;
        }
        if (!file.getFileName().toString().startsWith(OPEN_SEGMENT) || hasEntryAfter(segment, intactBytes)) {
            throw new IOException("the Raft log segment " + file + " is damaged at byte " + intactBytes
                    + ". Check the disk. While a quorum of the other nodes is running, move " + file.getParent()
                    + " out of the data directory and start this node again: it keeps its journal and fetches the"
                    + " rest from the leader. Without such a quorum, see \"Failures and recovery\" in"
                    + " docs/guides/high-availability.md");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(intactBytes);
            channel.force(true);
        }
        LOG.warn("Truncated a partly written last entry of the Raft log at byte {} of {}", intactBytes, file);
    }

    /** Returns the length of the header and the intact entries that directly follow it. */
    private static int intactBytes(byte[] segment) {
        if (!Arrays.equals(Arrays.copyOf(segment, HEADER.length), HEADER)) {
            return 0;
        }
        int end = HEADER.length;
        for (int next = endOfEntry(segment, end); next != NO_ENTRY; next = endOfEntry(segment, end)) {
            end = next;
        }
        return end;
    }

    /** Tries every offset, because the length of the broken entry cannot be trusted. */
    private static boolean hasEntryAfter(byte[] segment, int broken) {
        for (int offset = broken + 1; offset < segment.length; offset++) {
            if (endOfEntry(segment, offset) != NO_ENTRY) {
                return true;
            }
        }
        return false;
    }

    /** Returns where the intact entry at this offset ends, or {@link #NO_ENTRY}. */
    private static int endOfEntry(byte[] segment, int start) {
        long length = 0;
        int message = start;
        boolean hasMoreBytes = true;
        while (hasMoreBytes) {
            if (message == segment.length || message - start == MAX_VARINT_BYTES) {
                return NO_ENTRY;
            }
            length |= (long) (segment[message] & 0x7f) << (7 * (message - start));
            hasMoreBytes = segment[message++] < 0;
        }
        if (length == 0 || message + length + Integer.BYTES > segment.length || segment[message] != TERM_TAG) {
            return NO_ENTRY;
        }
        int checksumOffset = message + (int) length;
        CRC32C checksum = new CRC32C();
        checksum.update(segment, start, checksumOffset - start);
        boolean isIntact = (int) checksum.getValue() == ByteBuffer.wrap(segment).getInt(checksumOffset);
        return isIntact ? checksumOffset + Integer.BYTES : NO_ENTRY;
    }

    private static boolean isZeroFrom(byte[] segment, int from) {
        for (int offset = from; offset < segment.length; offset++) {
            if (segment[offset] != 0) {
                return false;
            }
        }
        return true;
    }
}
