package io.otedama.internal;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Writes files atomically: to a temporary name, then fsync, then rename. A file under its final name is always
 * complete.
 */
public final class WholeFile {
    /** The suffix of a temporary file that is still being written. */
    public static final String PART = ".part";

    private static final Pattern UNSUPPORTED =
            Pattern.compile("Invalid argument|(Operation n|N)ot supported|Function not implemented");

    private WholeFile() {}

    /** Writes a file's content to its channel. */
    public interface Content {
        void writeTo(FileChannel out) throws IOException;
    }

    /**
     * Creates a directory if it is missing. The check is needed because Java before 17.0.14 fails on a symbolic link to
     * a directory.
     */
    public static void makeDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    public static void write(Path file, byte[] content) throws IOException {
        write(file, contentOf(content));
    }

    /** Like {@link #write(Path, byte[])}, for content that is too large for one array. */
    public static void write(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        write(file, PART, content, attributes);
    }

    private static void write(Path file, String tempSuffix, Content content, FileAttribute<?>... attributes)
            throws IOException {
        Path tempFile = file.resolveSibling(file.getFileName() + tempSuffix);
        Files.deleteIfExists(tempFile); // It may be left over from a process that was killed while writing.
        try {
            try (FileChannel out = FileChannel.open(
                    tempFile, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
                content.writeTo(out);
                out.force(true);
            }
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(tempFile); // Free the space, in case the disk is full.
            throw e;
        }
    }

    /**
     * Writes a file without fsync, for content that changes often and may be lost. A kill cannot leave it incomplete,
     * but a power loss can. An fsync here would delay the saving of found blocks.
     */
    public static void writeUnforced(Path file, String text) throws IOException {
        Path tempFile = file.resolveSibling(file.getFileName() + PART);
        try {
            Files.writeString(tempFile, text);
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }

    /**
     * Like {@link #write(Path, byte[])}, but the file is accessible only to its owner. The new content survives a power
     * loss.
     */
    public static void writeSecret(Path file, byte[] content) throws IOException {
        writeSecret(file, PART, content);
    }

    /** Like {@link #writeSecret(Path, byte[])}, for writers that may overlap. A kill leaves the temporary file behind for good. */
    public static void writeSecretConcurrently(Path file, byte[] content) throws IOException {
        writeSecret(file, "." + Long.toHexString(ThreadLocalRandom.current().nextLong()) + PART, content);
    }

    private static void writeSecret(Path file, String tempSuffix, byte[] content) throws IOException {
        write(file, tempSuffix, contentOf(content), ownerOnly(file));
        fsyncDirectory(file.toAbsolutePath().resolveSibling(""));
    }

    public static Content contentOf(byte[] content) {
        return out -> {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
        };
    }

    /** Returns the attributes that restrict a new file to its owner, on file systems with POSIX permissions. */
    public static FileAttribute<?>[] ownerOnly(Path file) {
        return withPermissions(file, "rw-------");
    }

    /** Like {@link #ownerOnly}, for a new directory. */
    public static FileAttribute<?>[] ownerOnlyDirectory(Path directory) {
        return withPermissions(directory, "rwx------");
    }

    private static FileAttribute<?>[] withPermissions(Path file, String permissions) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Fsyncs a directory, so that new file names in it survive a power loss, unless its file system has no such operation. */
    public static void fsyncDirectory(Path directory) throws IOException {
        if (File.separatorChar == '\\') {
            return; // Windows cannot open directories, and NTFS journals file names itself.
        }
        try {
            fsync(directory);
        } catch (FileSystemException | ClosedChannelException e) {
            throw e; // The first names its path, and the second is an interrupt.
        } catch (IOException e) {
            if (!isUnsupported(String.valueOf(e.getMessage()))) {
                throw new IOException("cannot fsync " + directory + ": " + e.getMessage(), e);
            }
        }
    }

    /** Java reports an errno only as text, which may be translated. On Linux, the null device yields that of EINVAL. */
    private static boolean isUnsupported(String error) {
        if (UNSUPPORTED.matcher(error).lookingAt()) {
            return true;
        }
        try {
            fsync(Path.of("/dev/null"));
            return false;
        } catch (IOException e) {
            return error.equals(e.getMessage());
        }
    }

    private static void fsync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
