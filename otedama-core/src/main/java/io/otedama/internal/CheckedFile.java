package io.otedama.internal;

import static io.otedama.internal.ConfigChecks.require;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A checksummed, versioned file format for files that are written and read whole.
 *
 * <p>Integers are little-endian, and the layout is:
 *
 * <pre>
 * offset  bytes   field
 * 0       8       magic string that identifies the kind of file
 * 8       4       format version
 * 12      varies  content
 * next    4       CRC-32C of all preceding bytes
 * </pre>
 *
 * @param magic eight ASCII letters
 * @param newestFormat the newest supported format; all from 1 up to it can be read
 * @param minContentBytes the minimum content size in bytes
 */
public record CheckedFile(String magic, int newestFormat, int minContentBytes) {
    public static final int CRC_BYTES = 4;

    private static final int FORMAT_OFFSET = 8;
    private static final int CONTENT_OFFSET = 12;

    /** Thrown if a file is intact but has a format that this version does not support. */
    public static final class UnknownFormatException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private UnknownFormatException(String message) {
            super(message);
        }
    }

    /** Allocates a buffer for a file with this much content and writes its header. The caller then puts the content. */
    public ByteBuffer begin(int format, int contentBytes) {
        return LittleEndian.bytes(Math.addExact(contentBytes, CONTENT_OFFSET + CRC_BYTES))
                .put(magic.getBytes(StandardCharsets.US_ASCII))
                .putInt(format);
    }

    /** Appends the checksum to a buffer from {@link #begin}, and flips it for writing. */
    public static ByteBuffer finish(ByteBuffer file) {
        return file.putInt(crc(file.slice(0, file.position()))).flip();
    }

    /**
     * Verifies a file.
     *
     * @return a buffer that spans its content, up to the checksum
     * @throws IllegalArgumentException if it is damaged or has an unknown format; the message gives the reason
     */
    public ByteBuffer open(byte[] file) {
        int end = file.length - CRC_BYTES;
        require(end >= CONTENT_OFFSET + minContentBytes, "it has only " + file.length + " bytes");
        require(
                Arrays.equals(file, 0, FORMAT_OFFSET, magic.getBytes(StandardCharsets.US_ASCII), 0, FORMAT_OFFSET),
                "it does not begin with " + magic);
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        boolean isIntact = bytes.getInt(end) == crc(bytes.slice(0, end));
        if (format(bytes) < 1 || format(bytes) > newestFormat) {
            String unknown =
                    "it has format " + format(bytes) + ", but this version of Otedama supports up to " + newestFormat;
            throw isIntact ? new UnknownFormatException(unknown) : new IllegalArgumentException(unknown);
        }
        require(isIntact, "its checksum does not match");
        return bytes.limit(end).position(CONTENT_OFFSET);
    }

    public static int format(ByteBuffer file) {
        return file.getInt(FORMAT_OFFSET);
    }

    /** Returns the CRC-32C of the remaining bytes, and consumes them. */
    public static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /** Returns the name under which a damaged file is kept; it includes the current time. */
    public static String damagedName(String name) {
        return name + ".damaged-" + System.currentTimeMillis();
    }

    /** Renames a file to its {@link #damagedName} and returns the new path. */
    public static Path setAside(Path file) throws IOException {
        return Files.move(
                file,
                file.resolveSibling(damagedName(String.valueOf(file.getFileName()))),
                StandardCopyOption.ATOMIC_MOVE);
    }
}
