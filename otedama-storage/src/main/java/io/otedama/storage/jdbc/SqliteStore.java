package io.otedama.storage.jdbc;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.otedama.annotation.Internal;
import io.otedama.error.StoreException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.sqlite.JDBC;
import org.sqlite.SQLiteJDBCLoader;

/**
 * The query store in one SQLite file, in WAL mode: one connection writes and another reads, without blocking each
 * other. Other programs may read the file concurrently. A power loss may lose the last transactions together with their
 * journal position. If the file is deleted or replaced, the next call reopens it and sees the new, possibly empty,
 * store.
 *
 * <p>Thread-safe. It is closed by whoever opened it, or by the pool that it was passed to.
 */
public final class SqliteStore extends JdbcStore {
    /** How long a write waits for another program's lock by default. */
    public static final Duration DEFAULT_BUSY_TIMEOUT = Duration.ofSeconds(2);

    private static boolean loaded;

    /**
     * Why the native library failed to load. It is reported on every attempt, because the driver's later errors only
     * name a missing function.
     */
    private static @Nullable String failure;

    private SqliteStore(SqliteFile file) {
        super(file);
    }

    @Override
    public boolean outlivesDataDirectory() {
        return false;
    }

    /**
     * Loads the native SQLite library now, rather than when the first store is opened.
     *
     * @throws StoreException with a remedy, if it cannot be loaded on this host
     */
    @Internal
    public static synchronized void requireLibrary() {
        if (!loaded && failure == null) {
            try {
                SQLiteJDBCLoader.initialize();
                loaded = true;
            } catch (Exception | LinkageError e) { // The loader declares Exception.
                failure = "the native SQLite library cannot be loaded; it is unpacked into java.io.tmpdir, "
                        + System.getProperty("java.io.tmpdir")
                        + ", which must allow execution (no noexec): start Java with -Djava.io.tmpdir=DIRECTORY ("
                        + e.getMessage() + ")";
            }
        }
        if (failure != null) {
            throw new StoreException(failure);
        }
    }

    /**
     * Checks for the SQLite driver and Caffeine, which are optional dependencies because some applications need no
     * store.
     *
     * @throws StoreException if either is not on the class path
     */
    private static void requireClasses() {
        try {
            Objects.requireNonNull(SQLiteJDBCLoader.class);
            Objects.requireNonNull(Caffeine.class);
        } catch (NoClassDefFoundError e) {
            throw new StoreException(
                    "SqliteStore needs org.xerial:sqlite-jdbc and com.github.ben-manes.caffeine:caffeine on the class"
                            + " path: add both to your build",
                    e);
        }
    }

    /**
     * Makes a consistent copy of a store, even while it is in use; copying its files would not be consistent.
     *
     * @param copy must not exist yet
     * @throws StoreException if the store cannot be read or the copy cannot be written
     */
    public static void copy(Path file, Path copy) {
        requireLibrary();
        Properties readOnly = new Properties();
        readOnly.setProperty("open_mode", "1");
        // Not DriverManager: a shaded jar may have only another driver's service file.
        try (Connection database = JDBC.createConnection("jdbc:sqlite:" + file, readOnly)) {
            new Sql(database).update("VACUUM INTO ?", copy.toString());
        } catch (SQLException e) {
            throw new StoreException(file + " cannot be copied: " + e.getMessage(), e);
        }
    }

    /**
     * Creates a store that opens or creates its file on first use. If that fails, the call fails and the next one tries
     * again, so a pool keeps mining whatever the state of the file.
     *
     * @throws StoreException if a dependency is missing, which it names
     */
    public static SqliteStore at(Path file) {
        requireClasses();
        return new SqliteStore(new SqliteFile(file, DEFAULT_BUSY_TIMEOUT, false, SqliteSchema.OWN));
    }

    /** Returns the file that {@link #ofCoin} uses for a merge-mined coin. */
    public static Path fileOfCoin(Path file, String chain) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        int end = dot < 0 ? name.length() : dot;
        return file.resolveSibling(name.substring(0, end) + "-" + chain + name.substring(end));
    }

    /** Opens or creates a store. */
    public static SqliteStore open(Path file) {
        return open(file, DEFAULT_BUSY_TIMEOUT);
    }

    /**
     * Opens or creates a store.
     *
     * @param file its directory must exist; the {@code -wal} and {@code -shm} files are created next to it
     * @param busyTimeout how long a call waits for another program's lock before it fails
     * @throws StoreException if the file cannot be opened, is damaged, or belongs to a newer version or another program
     */
    public static SqliteStore open(Path file, Duration busyTimeout) {
        return open(file, busyTimeout, false);
    }

    /**
     * Opens a read-only, consistent snapshot of a store, unaffected by concurrent writes.
     *
     * @throws StoreException if the file is missing, cannot be opened, is damaged, or belongs to another version or
     *     program
     */
    public static SqliteStore openSnapshot(Path file) {
        return open(file, DEFAULT_BUSY_TIMEOUT, true);
    }

    private static SqliteStore open(Path file, Duration busyTimeout, boolean snapshot) {
        requireClasses();
        SqliteFile opened = new SqliteFile(file, busyTimeout, snapshot, SqliteSchema.OWN);
        opened.current();
        return new SqliteStore(opened);
    }
}
