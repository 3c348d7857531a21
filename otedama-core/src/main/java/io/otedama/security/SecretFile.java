package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/**
 * Creates and reads files that hold secrets. New files are accessible only to their owner, and reading rejects a file
 * that others can access or that is too large. Errors never reveal the content. Thread-safe; calls block on I/O.
 */
@Internal
public final class SecretFile {
    private static final Set<PosixFilePermission> OWNERS = EnumSet.of(
            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private static final int FIRST_BYTES = 1_024;

    private SecretFile() {}

    /**
     * @param what the file is called in errors, such as {@code authority key file}
     * @param maxBytes longest such file
     * @return the content; the caller overwrites it when it is no longer needed
     * @throws java.nio.file.NoSuchFileException when there is none
     * @throws IOException when it cannot be read
     * @throws PoolException when others can open it, as far as POSIX permissions tell, or it is longer; with what to do
     */
    public static byte[] read(Path file, String what, int maxBytes) throws IOException {
        refuseIfOthersCanOpen(file, what);
        byte[] bytes = new byte[(int) Math.min(Files.size(file), maxBytes) + 1];
        int size = 0;
        try (InputStream in = Files.newInputStream(file)) {
            size = in.readNBytes(bytes, 0, bytes.length);
            while (size == bytes.length && size <= maxBytes) { // it has grown, or is a pipe, whose size nobody knows
                byte[] longer = Arrays.copyOf(bytes, (int) Math.min(2L * size + FIRST_BYTES, maxBytes + 1L));
                Arrays.fill(bytes, (byte) 0);
                bytes = longer;
                size += in.readNBytes(bytes, size, bytes.length - size);
            }
        }
        byte[] content = Arrays.copyOf(bytes, Math.min(size, maxBytes));
        Arrays.fill(bytes, (byte) 0);
        if (size > maxBytes) {
            Arrays.fill(content, (byte) 0);
            throw new PoolException("the " + what + " " + file + " has more than " + maxBytes + " bytes");
        }
        return content;
    }

    /**
     * Makes a file. It is there whole or not at all, also after a power cut, and never takes another's place.
     *
     * @throws java.nio.file.FileAlreadyExistsException when there is one
     * @throws IOException when it cannot be made
     */
    public static void create(Path file, byte[] content) throws IOException {
        Path directory = Objects.requireNonNull(
                file.toAbsolutePath().getParent(), "a secret file's path must have a parent directory");
        Path part = Files.createTempFile(
                directory, file.getFileName().toString(), WholeFile.PART, WholeFile.ownerOnly(file));
        try {
            try (FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE)) {
                WholeFile.all(content).writeTo(out);
                out.force(true);
            }
            Files.createLink(file, part); // a move would replace what another process has made
        } finally {
            Files.delete(part);
        }
        WholeFile.forceNames(directory);
    }

    private static void refuseIfOthersCanOpen(Path file, String what) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return; // on Windows a file has the rights of its directory, which are the operator's business
        }
        if (!OWNERS.containsAll(Files.getPosixFilePermissions(file))) {
            throw new PoolException(
                    "the " + what + " " + file + " is accessible to users other than its owner; run: chmod 600 " + file
                            + " (and if others may have read it, replace the key)");
        }
    }
}
