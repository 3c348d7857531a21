package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.error.PoolException;
import io.otedama.internal.KeyCopies;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Creates and reads files that hold secrets. New files are accessible only to their owner, and reading rejects a file
 * that others can access or that is too large. On a disk that keeps no Unix permissions, such as NTFS, exFAT or an SMB
 * share, both log a warning instead. Errors never reveal the content. Thread-safe; calls block on I/O.
 */
@Internal
public final class SecretFile {
    private static final Set<PosixFilePermission> OWNER_PERMISSIONS = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private static final int MIN_GROWTH_BYTES = 1_024;

    /** How to protect secrets on a disk that keeps no Unix permissions. */
    public static final String MOUNT_REMEDY =
            "Mount it for the pool's user only (uid=USER,umask=077; for SMB, uid=USER,file_mode=0600,dir_mode=0700), or use another disk";

    private SecretFile() {}

    /**
     * Reads a secret file.
     *
     * @param description the file's description in error messages, such as {@code authority key file}
     * @param maxBytes the maximum size of the file
     * @return the content, which the caller should overwrite after use
     * @throws java.nio.file.NoSuchFileException if the file does not exist
     * @throws IOException if it cannot be read
     * @throws PoolException if its POSIX permissions give others access, or it is too large; the message gives the
     *     remedy
     */
    public static byte[] read(Path file, String description, int maxBytes) throws IOException {
        requireOwnerOnly(file, description, SecretFile::ignoresPermissions);
        byte[] bytes = new byte[(int) Math.min(Files.size(file), maxBytes) + 1];
        int size = 0;
        try (InputStream in = Files.newInputStream(file)) {
            size = in.readNBytes(bytes, 0, bytes.length);
            while (size == bytes.length && size <= maxBytes) { // The file has grown, or is a pipe of unknown size.
                byte[] grown = Arrays.copyOf(bytes, (int) Math.min(2L * size + MIN_GROWTH_BYTES, maxBytes + 1L));
                Arrays.fill(bytes, (byte) 0);
                bytes = grown;
                size += in.readNBytes(bytes, size, bytes.length - size);
            }
        }
        byte[] content = Arrays.copyOf(bytes, Math.min(size, maxBytes));
        Arrays.fill(bytes, (byte) 0);
        if (size > maxBytes) {
            Arrays.fill(content, (byte) 0);
            throw new PoolException("the " + description + " " + file + " has more than " + maxBytes + " bytes");
        }
        return content;
    }

    /**
     * Creates a file atomically: it exists completely or not at all, even after a power loss. An existing file is never
     * replaced.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the file exists
     * @throws IOException if it cannot be created
     * @throws PoolException if it is a lost key, of which the data directory has a copy
     */
    public static void create(Path file, byte[] content) throws IOException {
        KeyCopies.requireNotLost(file);
        Path directory = Objects.requireNonNull(
                file.toAbsolutePath().getParent(), "a secret file's path must have a parent directory");
        Path tempFile = Files.createTempFile(
                directory, file.getFileName().toString(), WholeFile.PART, WholeFile.ownerOnly(file));
        try {
            try (FileChannel out = FileChannel.open(tempFile, StandardOpenOption.WRITE)) {
                WholeFile.contentOf(content).writeTo(out);
                out.force(true);
            }
            publish(tempFile, file);
        } finally {
            Files.deleteIfExists(tempFile);
        }
        WholeFile.fsyncDirectory(directory);
        warnIfExposed(file);
    }

    /** Gives a complete temporary file its name, unless a file has that name. */
    static void publish(Path tempFile, Path file) throws IOException {
        try {
            Files.createLink(file, tempFile); // A move can replace a file that another process has just created.
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (UnsupportedOperationException | FileSystemException noHardLinks) {
            Files.move(tempFile, file);
        }
    }

    /** Logs a warning if a secret that was just created for its owner alone is accessible to others all the same. */
    public static void warnIfExposed(Path file) throws IOException {
        if (isExposed(file)) {
            logExposed(file);
        }
    }

    /** Returns whether a new file in this directory is accessible to others, although it is created for its owner alone. */
    public static boolean ignoresPermissions(Path directory) {
        try {
            Path probe = Files.createTempFile(directory, ".otedama", WholeFile.PART, WholeFile.ownerOnly(directory));
            try {
                return isExposed(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false; // Without proof, the permissions that a file shows are taken to be its own.
        }
    }

    /** @param ignoresPermissions tests a directory; on such a disk chmod changes nothing */
    static void requireOwnerOnly(Path file, String description, Predicate<Path> ignoresPermissions) throws IOException {
        if (!isExposed(file)) {
            return;
        }
        if (Files.isRegularFile(file)
                && ignoresPermissions.test(file.toRealPath().resolveSibling(""))) {
            logExposed(file);
            return;
        }
        throw new PoolException(
                "the " + description + " " + file + " is accessible to users other than its owner; run: chmod 600 "
                        + file + " (and if others may have read it, replace the key)");
    }

    private static boolean isExposed(Path file) throws IOException {
        // On Windows a file inherits the permissions of its directory, which the operator must restrict.
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                && !OWNER_PERMISSIONS.containsAll(Files.getPosixFilePermissions(file));
    }

    private static void logExposed(Path file) {
        Log.of(SecretFile.class)
                .warn(
                        "Other users of this host can access the secret in {}, because its disk keeps no Unix permissions. {}",
                        file,
                        MOUNT_REMEDY);
    }
}
