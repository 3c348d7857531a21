package io.otedama.storage.jdbc;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.otedama.error.StoreException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteJDBCLoader;

/**
 * The queryable store in one SQLite file, in WAL mode: one connection writes, one reads, and neither waits for the other. Other
 * programs may read the file meanwhile. After a power loss the last transactions may be missing, their position with them. A file that
 * is deleted or replaced is opened again by the next call, and is then another store, perhaps an empty one.
 *
 * <p>Any thread. Owned and closed by whoever opened it, or by the pool it was given to.
 */
public final class SqliteStore extends JdbcStore {
    /** How long a write waits for another program's lock unless said otherwise. */
    public static final Duration DEFAULT_BUSY_TIMEOUT = Duration.ofSeconds(2);

    private static boolean loaded;

    /** Why the native library was not loaded, said again each time: what the driver throws later only names a function that is not there. */
    private static @Nullable String failure;

    private SqliteStore(SqliteFile file) {
        super(file);
    }

    /**
     * Loads SQLite, which otherwise happens when the first store is opened.
     *
     * @throws StoreException when that is not possible on this machine; with what to do
     */
    public static synchronized void requireLibrary() {
        if (!loaded && failure == null) {
            try {
                SQLiteJDBCLoader.initialize();
                loaded = true;
            } catch (Exception | LinkageError e) { // what the loader declares
                failure = "the library of SQLite cannot be loaded; it is unpacked into java.io.tmpdir, "
                        + System.getProperty("java.io.tmpdir")
                        + ", which must let programs run (no noexec): start Java with -Djava.io.tmpdir=DIRECTORY ("
                        + e.getMessage() + ")";
            }
        }
        if (failure != null) {
            throw new StoreException(failure);
        }
    }

    /**
     * Both are optional, for applications that need no store.
     *
     * @throws StoreException when the driver or the cache is not on the class path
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
     * Copies a store as it is at one moment, which a copy of its files would not be. Beside whoever uses it.
     *
     * @param copy does not exist yet
     * @throws StoreException when one cannot be read or the other not written
     */
    public static void copy(Path file, Path copy) {
        requireLibrary();
        Properties readOnly = new Properties();
        readOnly.setProperty("open_mode", "1");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file, readOnly)) {
            new Sql(database).update("VACUUM INTO ?", copy.toString());
        } catch (SQLException e) {
            throw new StoreException(file + " cannot be copied: " + e.getMessage(), e);
        }
    }

    /**
     * Opens nothing yet: the first call opens or creates it, and fails when that fails; so does each later one, until it succeeds. A
     * pool with such a store mines whatever the file is.
     *
     * @throws StoreException when a dependency is missing, with its name
     */
    public static SqliteStore at(Path file) {
        requireClasses();
        return new SqliteStore(new SqliteFile(file, DEFAULT_BUSY_TIMEOUT, false, SqliteSchema.OWN));
    }

    /** Where {@link #ofCoin} has its store. */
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
     * @param file its directory exists; {@code -wal} and {@code -shm} lie beside it
     * @param busyTimeout how long a call waits for another program's lock, then fails
     * @throws StoreException when it cannot be opened, is damaged, of a newer version or of another program
     */
    public static SqliteStore open(Path file, Duration busyTimeout) {
        return open(file, busyTimeout, false);
    }

    /**
     * Opens a store for reading only: all answers are of one moment, whoever writes meanwhile.
     *
     * @throws StoreException when there is none, or it cannot be opened, is damaged, of another version or of another program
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
