package io.otedama.storage.jdbc;

import io.otedama.error.StoreException;
import io.otedama.internal.SafeClose;
import io.otedama.internal.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/**
 * Manages the connections to one SQLite file. SQLite keeps writing to a file that was deleted while open, and that data
 * is lost on close. So before each use this class checks that the files are still the ones it opened, and otherwise
 * reopens or creates them. It also reopens them after any failure other than a lock conflict. Thread-safe.
 *
 * <p>A {@code -wal} file left behind by a deleted database is removed too, since SQLite would apply it to the new one.
 */
final class SqliteFile implements Database {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteStore.class);

    /**
     * The open connections and the identity of their files.
     *
     * @param main file key of the database; null if it disappeared right after opening
     * @param wal file key of its write-ahead log
     */
    private record Connections(
            SqliteConnection writing,
            SqliteConnection reading,
            @Nullable Object main,
            @Nullable Object wal) {}

    private final Path file;
    private final Duration busyTimeout;
    private final boolean snapshot;
    private final SqliteSchema schema;
    private @Nullable Connections connections;
    private boolean closed;

    /**
     * Opens nothing yet.
     *
     * @param snapshot true: what the file has when it is opened is read, and nothing is written or created
     */
    SqliteFile(Path file, Duration busyTimeout, boolean snapshot, SqliteSchema schema) {
        this.file = file;
        this.busyTimeout = busyTimeout;
        this.snapshot = snapshot;
        this.schema = schema;
    }

    /** In a file beside this one: {@code store-dogecoin.db} beside {@code store.db}. */
    @Override
    public SqliteFile ofCoin(String chain) {
        return new SqliteFile(SqliteStore.fileOfCoin(file, chain), busyTimeout, snapshot, SqliteSchema.MERGED);
    }

    @Override
    public <T> T read(Transaction<T> transaction) {
        return current().reading.run(transaction);
    }

    @Override
    public void write(Change change) {
        current().writing.change(change);
    }

    /** As {@link SqliteConnection#force}. */
    @Override
    public void force() {
        current().writing.force();
    }

    /** @throws StoreException when it cannot be opened, or is not a store */
    synchronized Connections current() {
        if (closed) {
            throw new StoreException(file + " was closed");
        }
        Connections open = connections;
        if (open != null && (snapshot || !isStale(open))) {
            return open;
        }
        if (open != null) {
            LOG.warn("{} was removed or replaced, or has failed; reopening it", file);
            connections = null;
            close(open);
            removeRemains(open);
        }
        Connections opened = snapshot ? openSnapshot() : open();
        connections = opened;
        return opened;
    }

    private boolean isStale(Connections open) {
        return open.main == null
                || !open.main.equals(identity(file))
                || !Objects.equals(open.wal, identity(wal()))
                || open.reading.hasFailed()
                || open.writing.hasFailed();
    }

    private Connections open() {
        SqliteConnection writing = SqliteConnection.writer(file, busyTimeout);
        SqliteConnection reading = null;
        try {
            reading = SqliteConnection.reader(file, busyTimeout);
            if (reading.run(sql -> schema.isBehind(sql, file.toString()))) {
                writing.change(schema::migrate);
            }
            return new Connections(writing, reading, identity(file), identity(wal()));
        } catch (StoreException e) {
            SafeClose.close(reading);
            writing.close();
            throw e;
        }
    }

    private void removeRemains(Connections closed) {
        if (closed.main == null || closed.main.equals(identity(file))) {
            return;
        }
        try {
            if (closed.wal != null && closed.wal.equals(identity(wal()))) {
                Files.deleteIfExists(wal());
                Files.deleteIfExists(beside("-shm"));
            }
        } catch (IOException e) {
            throw new StoreException(
                    "the leftover files of " + file + " cannot be removed (" + e.getMessage() + ")", e);
        }
    }

    private Path wal() {
        return beside("-wal");
    }

    private Path beside(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private Connections openSnapshot() {
        SqliteConnection reading = SqliteConnection.readOnly(file, busyTimeout);
        try {
            reading.change(sql -> sql.execute("BEGIN")); // one transaction for as long as it is open

            reading.change(sql -> schema.makeReadable(sql, file.toString()));
            return new Connections(reading, reading, null, null);
        } catch (StoreException e) {
            reading.close();
            throw e;
        }
    }

    /** Null when there is no file. Where files have no keys, none can be deleted that is open. */
    private static @Nullable Object identity(Path file) {
        try {
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return key == null ? file : key;
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw new StoreException(file + " cannot be accessed (" + e.getMessage() + ")", e);
        }
    }

    private static void close(Connections open) {
        open.reading.close();
        open.writing.close();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (connections != null) {
            close(connections);
            connections = null;
        }
    }

    /** One connection to a SQLite file. Thread-safe; transactions run one at a time. */
    static final class SqliteConnection implements AutoCloseable {
        /** One transaction spans all. */
        private static final String NO_TRANSACTION = "";

        /** What the log beside the file shrinks to, once nobody reads what is in it. */
        private static final int LOG_BYTES = 64 << 20;

        private final Path file;
        private final Sql sql;
        private final String begin;
        private volatile boolean failed;

        private SqliteConnection(Path file, Duration busyTimeout, String begin) {
            this.file = file;
            this.begin = begin;
            SqliteStore.requireLibrary();
            SQLiteConfig config = new SQLiteConfig();
            config.setGetGeneratedKeys(false); // else every row that is written is asked for its number
            config.setBusyTimeout(Math.toIntExact(busyTimeout.toMillis()));
            if (begin.equals(NO_TRANSACTION)) {
                config.setReadOnly(true);
            } else {
                config.setJournalMode(SQLiteConfig.JournalMode.WAL);
                config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
                config.setJournalSizeLimit(LOG_BYTES);
            }
            try {
                this.sql = new Sql(config.createConnection("jdbc:sqlite:" + file));
            } catch (SQLException e) {
                throw explain(file, e);
            }
        }

        /** Takes the lock for writing at the begin of each transaction. */
        static SqliteConnection writer(Path file, Duration busyTimeout) {
            return new SqliteConnection(file, busyTimeout, "BEGIN IMMEDIATE");
        }

        /** Sees the last commit before each of its transactions. */
        static SqliteConnection reader(Path file, Duration busyTimeout) {
            return new SqliteConnection(file, busyTimeout, "BEGIN");
        }

        /** Begins and ends no transaction by itself, and changes nothing in the file. */
        static SqliteConnection readOnly(Path file, Duration busyTimeout) {
            return new SqliteConnection(file, busyTimeout, NO_TRANSACTION);
        }

        /** Runs a transaction and commits it; what fails leaves nothing. */
        synchronized <T> T run(Database.Transaction<T> transaction) {
            try {
                if (begin.equals(NO_TRANSACTION)) {
                    return transaction.in(sql);
                }
                sql.execute(begin);
                boolean committed = false;
                try {
                    T result = transaction.in(sql);
                    // not the driver's own commit: that begins the next transaction at once, and so keeps the lock for
                    // ever
                    sql.execute("COMMIT");
                    committed = true;
                    return result;
                } finally {
                    if (!committed) {
                        rollback();
                    }
                }
            } catch (SQLException e) {
                failed = failed || !isPassing(code(e));
                throw explain(file, e);
            }
        }

        void change(Database.Change change) {
            run(change.asTransaction());
        }

        /** What was committed survives a power loss from here on: it is moved from the log of changes to the file. */
        synchronized void force() {
            try {
                sql.execute("PRAGMA wal_checkpoint");
            } catch (SQLException e) {
                throw explain(file, e);
            }
        }

        /** True when a transaction failed by more than another program's lock or a full disk: another connection may do better. */
        boolean hasFailed() {
            return failed;
        }

        private static boolean isPassing(SQLiteErrorCode code) {
            return switch (code) {
                case SQLITE_BUSY, SQLITE_LOCKED, SQLITE_FULL -> true;
                default -> false;
            };
        }

        /** The kind of failure, without the details of extended codes. */
        private static SQLiteErrorCode code(SQLException e) {
            return SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xff);
        }

        private void rollback() {
            try {
                sql.execute("ROLLBACK");
            } catch (SQLException e) {
                LOG.debug("{}: nothing to roll back", file, e);
            }
        }

        private static StoreException explain(Path file, SQLException e) {
            Throwable cause = e.getCause(); // the driver's own says why its native library could not be used
            String detail = e.getMessage() + (cause == null ? "" : ": " + cause.getMessage());
            BiFunction<String, String, StoreException> failure =
                    (problem, remedy) -> new StoreFailure(file, problem, remedy, detail, e);
            String refill = "delete it to have it rebuilt from the journal";
            return switch (code(e)) {
                case SQLITE_BUSY, SQLITE_LOCKED ->
                    failure.apply("is locked by another program", "end that program's transaction");
                case SQLITE_NOTADB -> failure.apply("is not a SQLite database", refill);
                case SQLITE_CORRUPT -> failure.apply("is damaged", refill);
                case SQLITE_FULL -> failure.apply("does not fit on the disk", "free some space");
                case SQLITE_CANTOPEN ->
                    failure.apply(
                            "cannot be opened",
                            "its directory must exist, and this process must be allowed to write there");
                case SQLITE_READONLY -> failure.apply("cannot be written", "give this process write permission");
                default -> failure.apply("could not be used", "check its disk and the pool's log");
            };
        }

        @Override
        public synchronized void close() {
            try {
                sql.connection().close();
            } catch (SQLException e) {
                LOG.warn("{} did not close cleanly", file, e);
            }
        }
    }
}
