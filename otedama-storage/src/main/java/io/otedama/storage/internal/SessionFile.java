package io.otedama.storage.internal;

import io.otedama.error.SessionStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.HeldFile;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Locks and manages a session store's file, whatever its format, so that only one store uses it at a time. Guarded by
 * that store's lock.
 */
public final class SessionFile {
    private final Path path;
    private final HeldFile lockFile;
    private boolean closed;

    /** Creates a store from a locked file. */
    public interface Opener<S> {
        S open(SessionFile file) throws IOException;
    }

    private SessionFile(Path path, String lockSuffix) throws IOException {
        this.path = path;
        WholeFile.makeDirectory(path.toAbsolutePath().resolveSibling(""));
        String remedy = "; one pool per file, stop the other one or give this one its own file";
        this.lockFile = HeldFile.acquire(
                path.resolveSibling(path.getFileName() + lockSuffix),
                holder -> new SessionStoreException(this + " is in use: " + holder + remedy));
    }

    /**
     * Creates the directory, locks the file and opens a store on it. The lock is released if the store cannot be
     * opened.
     *
     * @param lockSuffix the suffix of the sibling file that the operating system locks
     * @throws SessionStoreException if the file is in use or cannot be opened
     * @throws IllegalArgumentException if {@code maxWorkers} is not positive
     */
    public static <S> S open(Path path, String lockSuffix, int maxWorkers, Opener<S> opener) {
        if (maxWorkers <= 0) {
            throw new IllegalArgumentException("a session store keeps at least 1 worker, asked for " + maxWorkers);
        }
        try {
            SessionFile file = new SessionFile(path, lockSuffix);
            try {
                return opener.open(file);
            } catch (IOException | RuntimeException | LinkageError e) {
                file.lockFile.close();
                throw e;
            }
        } catch (IOException e) {
            throw new SessionStoreException(
                    "session store " + path + " cannot be opened: " + e + "; check the directory and its permissions",
                    e);
        }
    }

    /** Returns the channel of the lock file, in which a store may keep a marker. */
    public FileChannel lockChannel() {
        return lockFile.channel();
    }

    /** Renames a damaged file, logs a warning and returns the new path. */
    public Path setAside(String reason, @Nullable Exception cause) throws IOException {
        Path renamed = CheckedFile.setAside(path);
        String consequence = "the pool starts without it: workers begin at the vardiff policy's initial difficulty";
        Log.of(SessionFile.class)
                .warn(
                        "{} is damaged: {}. It was renamed to {}, and {}",
                        this,
                        reason,
                        renamed.getFileName(),
                        consequence,
                        cause);
        return renamed;
    }

    public void requireOpen() {
        if (closed) {
            throw new SessionStoreException(this + " is closed");
        }
    }

    /** Runs the store's final step and releases the lock, even if that step throws. Idempotent. */
    public void close(Closeable finalStep) {
        if (!closed) {
            closed = true;
            try (lockFile) {
                finalStep.close();
            } catch (IOException e) {
                throw new SessionStoreException(this + " could not be closed: " + e, e);
            }
        }
    }

    @Override
    public String toString() {
        return "session store " + path;
    }
}
