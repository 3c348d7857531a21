package io.otedama.storage.jdbc;

import io.otedama.error.StoreException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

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

    private SqliteStore(SqliteFile file) {
        super(file);
    }

    /**
     * Loads SQLite, which otherwise happens when the first store is opened.
     *
     * @throws StoreException when that is not possible on this machine; with what to do
     */
    public static void requireLibrary() {
        SqliteLibrary.require();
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
        SqliteLibrary.requireClasses();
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
        SqliteLibrary.requireClasses();
        SqliteFile opened = new SqliteFile(file, busyTimeout, snapshot, SqliteSchema.OWN);
        opened.current();
        return new SqliteStore(opened);
    }
}
