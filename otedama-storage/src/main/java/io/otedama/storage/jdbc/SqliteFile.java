package io.otedama.storage.jdbc;

import io.otedama.error.StoreException;
import io.otedama.internal.SafeClose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
     * Creates the instance without opening the file.
     *
     * @param snapshot true to read the file's content as of opening, without writing or creating anything
     */
    SqliteFile(Path file, Duration busyTimeout, boolean snapshot, SqliteSchema schema) {
        this.file = file;
        this.busyTimeout = busyTimeout;
        this.snapshot = snapshot;
        this.schema = schema;
    }

    /** Uses a sibling file, such as {@code store-dogecoin.db} next to {@code store.db}. */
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

    /** See {@link SqliteConnection#force}. */
    @Override
    public void force() {
        current().writing.force();
    }

    /**
     * Returns the open connections, opening or reopening the file if necessary.
     *
     * @throws StoreException if it cannot be opened or is not a store
     */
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
            reading.change(sql -> sql.execute("BEGIN")); // One transaction spans the life of the connection.

            reading.change(sql -> schema.makeReadable(sql, file.toString()));
            return new Connections(reading, reading, null, null);
        } catch (StoreException e) {
            reading.close();
            throw e;
        }
    }

    /**
     * Returns the file key, or null if the file does not exist. Falls back to the path on file systems without keys,
     * where an open file cannot be deleted.
     */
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
}
