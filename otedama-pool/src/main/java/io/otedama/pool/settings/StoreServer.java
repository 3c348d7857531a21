package io.otedama.pool.settings;

import io.otedama.pool.input.Section;
import io.otedama.storage.jdbc.PostgresStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The {@code store} setting: a PostgreSQL database that holds the query store instead of {@code store.db}.
 *
 * @param url with user and password
 */
public record StoreServer(String url) {
    /**
     * Reads the {@code store} setting of a pool.
     *
     * @param data the data directory with the journal from which the store is filled
     * @return null if the store is a file, or the setting is invalid
     */
    static @Nullable StoreServer read(Section root, @Nullable Path data) {
        if (data == null && root.text("store") != null) {
            root.rejectWithout("a journal on disk", "Set data to a directory", "store");
        }
        return read(root);
    }

    /**
     * Reads the {@code store} setting.
     *
     * @return null if it is absent or invalid
     */
    public static @Nullable StoreServer read(Section root) {
        return root.parsed("store", url -> {
            PostgresStore.at(url).close(); // This only validates the URL; it does not connect.
            return new StoreServer(url);
        });
    }

    /** Opens the store for a database user with read-only access. */
    public PostgresStore openReadOnly() {
        return PostgresStore.readOnly(url);
    }

    /** Opens the store, which connects on first use. */
    public PostgresStore open() {
        return PostgresStore.at(url);
    }

    /** Omits the URL, which contains the password. */
    @Override
    public String toString() {
        return "a PostgreSQL server";
    }
}
