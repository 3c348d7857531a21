package io.otedama.storage.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A small JDBC helper that runs statements on one SQLite or PostgreSQL connection. The caller manages transactions.
 */
final class Sql {
    /** The maximum number of keys in one query. */
    private static final int MAX_KEYS = 500;

    private static final int FETCH_ROWS = 10_000;

    /** Drivers keep the values of a batch in memory, and a block may have a row for every account. */
    private static final int BATCH_ROWS = 5_000;

    private final Connection connection;

    Sql(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    /** Maps a result row to an object. */
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Receives one result row. */
    interface RowReader {
        void read(ResultSet row) throws SQLException;
    }

    /** Receives the parameters for one execution of a batched statement. */
    interface Batch {
        void add(@Nullable Object... values) throws SQLException;
    }

    /** Adds the rows for one object to a batch. */
    interface RowWriter<T> {
        void write(T row, Batch batch) throws SQLException;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values).executeUpdate();
        }
    }

    /** Executes one statement for many rows as a JDBC batch. */
    <T> void batch(String sql, Collection<T> rows, RowWriter<T> writer) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int[] added = {0};
            Batch batch = values -> {
                bind(statement, values).addBatch();
                if (++added[0] % BATCH_ROWS == 0) {
                    statement.executeBatch();
                }
            };
            for (T row : rows) {
                writer.write(row, batch);
            }
            statement.executeBatch();
        }
    }

    <T> List<T> list(String sql, RowMapper<T> mapper, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet rows = bind(statement, values).executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(mapper.map(rows));
            }
            return List.copyOf(all);
        }
    }

    /** Reads a result that may be too large to hold in memory. */
    void forEach(String sql, RowReader reader, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet rows = bind(statement, values).executeQuery()) {
                while (rows.next()) {
                    reader.read(rows);
                }
            }
        }
    }

    static @Nullable Long nullableLong(ResultSet row, int column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? null : value;
    }

    <T> Optional<T> first(String sql, RowMapper<T> mapper, Object... values) throws SQLException {
        return list(sql, mapper, values).stream().findFirst();
    }

    /** Runs a query that always returns one row with one integer. */
    int queryInt(String sql) throws SQLException {
        return list(sql, row -> row.getInt(1)).get(0);
    }

    /**
     * Fetches the rows for many keys in few queries, since the database may be on another host.
     *
     * @param query the SQL up to the key list, ending with {@code IN}
     * @param leadingValues the parameters that precede the keys
     */
    <T> List<T> listByKeys(String query, Collection<?> keys, RowMapper<T> mapper, Object... leadingValues)
            throws SQLException {
        List<T> found = new ArrayList<>();
        forEachByKeys(query, keys, row -> found.add(mapper.map(row)), leadingValues);
        return found;
    }

    /** Like {@link #listByKeys}, without collecting the rows. */
    void forEachByKeys(String query, Collection<?> keys, RowReader reader, Object... leadingValues)
            throws SQLException {
        List<?> all = List.copyOf(keys);
        for (int from = 0; from < all.size(); from += MAX_KEYS) {
            List<?> chunk = all.subList(from, Math.min(all.size(), from + MAX_KEYS));
            String placeholders = String.join(", ", Collections.nCopies(chunk.size(), "?"));
            Object[] values =
                    Stream.concat(Stream.of(leadingValues), chunk.stream()).toArray();
            forEach(query + " (" + placeholders + ")", reader, values);
        }
    }

    /**
     * Runs a migration script from this package's resources, which have a folder for each database. Scripts are split
     * at semicolons, so none may have one inside a string.
     */
    void runScript(String name) throws SQLException {
        try (InputStream in = Sql.class.getResourceAsStream(name);
                Statement statement = connection.createStatement()) {
            if (in == null) {
                throw new IllegalStateException("the script " + name + " is missing from the jar");
            }
            for (String sql : new String(in.readAllBytes(), StandardCharsets.UTF_8).split(";", -1)) {
                if (!sql.isBlank()) {
                    statement.executeUpdate(sql);
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException("the script " + name + " cannot be read", e);
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
