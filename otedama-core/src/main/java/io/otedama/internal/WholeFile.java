package io.otedama.internal;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes files atomically: to a temporary name, then fsync, then rename. A file under its final name is always
 * complete.
 */
public final class WholeFile {
    /** Ends the name of a file that is not finished. */
    public static final String PART = ".part";

    private WholeFile() {}

    /** Writes a file's content to its channel. */
    public interface Content {
        void writeTo(FileChannel out) throws IOException;
    }

    /** Makes a directory where there is none; Java before 17.0.14 fails where a link to one is. */
    public static void makeDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    public static void write(Path file, byte[] content) throws IOException {
        write(file, all(content));
    }

    /** Like {@link #write(Path, byte[])}, for what is too large for one array. */
    public static void write(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + PART);
        Files.deleteIfExists(part); // of a process that was killed while it wrote
        try {
            try (FileChannel out = FileChannel.open(
                    part, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
                content.writeTo(out);
                out.force(true);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(part); // on a full disk somebody needs the room
            throw e;
        }
    }

    /** For what changes often and may be lost: a kill leaves no half of it, a power loss may. Found blocks would wait for a forced write. */
    public static void writeUnforced(Path file, String text) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + PART);
        try {
            Files.writeString(part, text);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Like {@link #write(Path, byte[])}, for its owner only. The new content outlives a power loss. */
    public static void writeSecret(Path file, byte[] content) throws IOException {
        write(file, all(content), ownerOnly(file));
        forceNames(file.toAbsolutePath().resolveSibling(""));
    }

    public static Content all(byte[] content) {
        return out -> {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
        };
    }

    /** Keeps a new file from all but its owner, where files have owners. */
    public static FileAttribute<?>[] ownerOnly(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    /** Fsyncs a directory, so that new file names in it survive a power loss. */
    public static void forceNames(Path directory) throws IOException {
        if (File.separatorChar == '\\') {
            return; // Windows opens no directories; NTFS logs names by itself
        }
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }
}
