package io.otedama.gateway.auth;

import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import io.otedama.security.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A small file that only its owner may read and that is replaced atomically. Without a path, nothing is stored. */
final class PrivateFile {
    /** The maximum file size to read. */
    static final int MAX_BYTES = 8 << 20;

    private final @Nullable Path path;

    private boolean existed;

    PrivateFile(@Nullable Path path) {
        this.path = path;
    }

    /**
     * Reads the file, if it exists.
     *
     * @throws PoolException if it cannot be read, or other users can read it too
     */
    synchronized Optional<byte[]> read() {
        if (path == null || !Files.exists(path)) {
            return Optional.empty();
        }
        existed = true;
        try {
            return Optional.of(SecretFile.read(path, "gateway's file", MAX_BYTES));
        } catch (IOException e) {
            throw new PoolException(path.getFileName() + " cannot be read", e);
        }
    }

    /** Returns whether the file was deleted since this object last read or wrote it. */
    synchronized boolean wasDeleted() {
        return path != null && existed && Files.notExists(path);
    }

    /**
     * Replaces the file atomically.
     *
     * @throws PoolException if it cannot be written; the previous content is then unchanged
     */
    synchronized void write(byte[] content) {
        if (path == null) {
            return;
        }
        try {
            WholeFile.writeSecret(path, content);
            if (!existed) {
                SecretFile.warnIfExposed(path);
            }
            existed = true;
        } catch (IOException e) {
            throw new PoolException(path.getFileName() + " cannot be written", e);
        }
    }
}
