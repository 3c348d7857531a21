package io.otedama.storage.internal;

import io.otedama.error.SessionStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.HeldFile;
import io.otedama.internal.WholeFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Locks and manages a session store's file, whatever its format, so that only one store uses it at a time. Guarded by
 * that store's lock.
 */
public final class SessionFile {
    private final Path path;
    private final HeldFile hold;
    private boolean closed;

    /** Creates a store from a locked file. */
    public interface Opener<S> {
        S open(SessionFile file) throws IOException;
    }

    private SessionFile(Path path, String lockSuffix) throws IOException {
        this.path = path;
        WholeFile.makeDirectory(path.toAbsolutePath().resolveSibling(""));
        String remedy = "; one pool per file, stop the other one or give this one its own file";
        this.hold = HeldFile.take(
                path.resolveSibling(path.getFileName() + lockSuffix),
                who -> new SessionStoreException(this + " is in use: " + who + remedy));
    }

    /**
     * Makes its directory, and lets go of the file when no store comes of it.
     *
     * @param lockSuffix ends the name of the file beside it that the operating system locks
     * @throws SessionStoreException when it is in use, or cannot be opened
     * @throws IllegalArgumentException when {@code maxWorkers} is not positive
     */
    public static <S> S open(Path path, String lockSuffix, int maxWorkers, Opener<S> store) {
        if (maxWorkers <= 0) {
            throw new IllegalArgumentException("a session store keeps at least 1 worker, asked for " + maxWorkers);
        }
        try {
            SessionFile file = new SessionFile(path, lockSuffix);
            try {
                return store.open(file);
            } catch (IOException | RuntimeException | LinkageError e) {
                file.hold.close();
                throw e;
            }
        } catch (IOException e) {
            throw new SessionStoreException(
                    "session store " + path + " cannot be opened: " + e + "; check the directory and its permissions",
                    e);
        }
    }

    /** Of the file that is locked, to keep a mark in it. */
    public FileChannel lock() {
        return hold.channel();
    }

    /** Gives a damaged file another name, says so, and returns where it is. */
    public Path setAside(String why, @Nullable Exception cause) throws IOException {
        Path aside = CheckedFile.setAside(path);
        String then = "the pool starts without it: workers begin at the vardiff policy's initial difficulty";
        LoggerFactory.getLogger(SessionFile.class)
                .warn("{} is damaged: {}. It was renamed to {}, and {}", this, why, aside.getFileName(), then, cause);
        return aside;
    }

    public void requireOpen() {
        if (closed) {
            throw new SessionStoreException(this + " is closed");
        }
    }

    /** Runs the store's last step, and lets go of the file whatever that throws. Harmless when repeated. */
    public void close(Closeable last) {
        if (!closed) {
            closed = true;
            try (hold) {
                last.close();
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
