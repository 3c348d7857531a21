package io.otedama.internal;

import static io.otedama.internal.ConfigChecks.require;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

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
        requireLength(file.length);
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        verify(bytes, bytes.getInt(end) == crc(bytes.slice(0, end)));
        return bytes.limit(end).position(CONTENT_OFFSET);
    }

    /**
     * Like {@link #open(byte[])}, for a file that is too large for the heap. It is read twice.
     *
     * @return a stream of its content, followed by the checksum
     */
    public InputStream open(Path file) throws IOException {
        long length = Files.size(file);
        requireLength(length);
        try (CheckedInputStream in = new CheckedInputStream(buffered(file), new CRC32C())) {
            ByteBuffer header = ByteBuffer.wrap(in.readNBytes(CONTENT_OFFSET)).order(ByteOrder.LITTLE_ENDIAN);
            in.skipNBytes(contentBytes(length));
            int computed = (int) in.getChecksum().getValue();
            verify(header, Integer.reverseBytes(new DataInputStream(in).readInt()) == computed);
        }
        InputStream content = buffered(file);
        try {
            content.skipNBytes(CONTENT_OFFSET);
            return content;
        } catch (IOException e) {
            content.close();
            throw e;
        }
    }

    /** Returns the size of the content in a file of this size. */
    public static long contentBytes(long fileBytes) {
        return fileBytes - CONTENT_OFFSET - CRC_BYTES;
    }

    private static InputStream buffered(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file));
    }

    private void requireLength(long fileBytes) {
        require(contentBytes(fileBytes) >= minContentBytes, "it has only " + fileBytes + " bytes");
    }

    private void verify(ByteBuffer header, boolean isIntact) {
        require(
                header.slice(0, FORMAT_OFFSET).equals(StandardCharsets.US_ASCII.encode(magic)),
                "it does not begin with " + magic);
        if (format(header) < 1 || format(header) > newestFormat) {
            String unknown =
                    "it has format " + format(header) + ", but this version of Otedama supports up to " + newestFormat;
            throw isIntact ? new UnknownFormatException(unknown) : new IllegalArgumentException(unknown);
        }
        require(isIntact, "its checksum does not match");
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
