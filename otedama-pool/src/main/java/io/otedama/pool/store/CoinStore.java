package io.otedama.pool.store;

import io.otedama.OfflineCoin;
import io.otedama.StoreAudit;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.StoreServer;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.storage.jdbc.SqliteStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The location of a coin's query store: a SQLite file or a PostgreSQL schema. Methods that access the store may throw
 * {@link io.otedama.error.StoreException}.
 */
public interface CoinStore {
    /**
     * Returns the store of the pool's primary coin.
     *
     * @param server the PostgreSQL server; null for a SQLite file in the data directory
     */
    static CoinStore ofPool(Path data, @Nullable StoreServer server) {
        Path file = DataDirectory.STORE.in(data);
        return server == null
                ? new Sqlite(file, () -> SqliteStore.at(file))
                : new Postgres(server::open, server::openReadOnly);
    }

    /**
     * Returns the store of a coin; call it on the pool's store. As in released data directories, the primary coin uses
     * the pool's store, and every other coin has a sibling store.
     */
    default CoinStore ofCoin(OfflineCoin coin) {
        return coin.store(this, this::sibling);
    }

    /** Returns the sibling store that {@link QueryStore#ofCoin} uses for a chain. */
    CoinStore sibling(String chain);

    boolean exists();

    /** Opens the store for writing, and creates its tables if they do not exist. */
    QueryStore open();

    /** Reads the whole store as one consistent snapshot, regardless of concurrent writes. */
    default StoreAudit read() {
        return query(StoreAudit::of);
    }

    /** Runs queries against one consistent snapshot of the store, without changing it. */
    <T> T query(Function<PoolQuery, T> queries);

    /** Returns the instruction for removing the store, after which a running pool rebuilds it. */
    String removalHint();

    /** A query store in a SQLite file. */
    record Sqlite(Path file, Supplier<QueryStore> writer) implements CoinStore {
        @Override
        public CoinStore sibling(String chain) {
            return new Sqlite(SqliteStore.fileOfCoin(file, chain), () -> {
                try (QueryStore pool = open()) { // The pool's store has not opened its file yet.
                    return pool.ofCoin(chain).orElseThrow();
                }
            });
        }

        @Override
        public boolean exists() {
            return Files.exists(file);
        }

        @Override
        public QueryStore open() {
            return writer.get();
        }

        @Override
        public <T> T query(Function<PoolQuery, T> queries) {
            try (SqliteStore store = SqliteStore.openSnapshot(file)) {
                return queries.apply(store);
            }
        }

        @Override
        public String removalHint() {
            return "delete " + file;
        }
    }

    /** A query store in a PostgreSQL schema. */
    record Postgres(Supplier<PostgresStore> writer, Supplier<PostgresStore> reader) implements CoinStore {
        @Override
        public CoinStore sibling(String chain) {
            return new Postgres(
                    () -> withStore(writer, pool -> pool.storeOfCoin(chain)),
                    () -> withStore(reader, pool -> pool.storeOfCoin(chain)));
        }

        @Override
        public boolean exists() {
            return withStore(reader, PostgresStore::exists);
        }

        @Override
        public QueryStore open() {
            return writer.get();
        }

        @Override
        public <T> T query(Function<PoolQuery, T> queries) {
            return withStore(reader, store -> store.atOneMoment(queries));
        }

        @Override
        public String removalHint() {
            return "drop " + withStore(reader, PostgresStore::toString);
        }

        /** Applies a function to a temporary store, which connects only if the function needs the server. */
        private static <T> T withStore(Supplier<PostgresStore> opener, Function<PostgresStore, T> action) {
            try (PostgresStore store = opener.get()) {
                return action.apply(store);
            }
        }
    }
}
