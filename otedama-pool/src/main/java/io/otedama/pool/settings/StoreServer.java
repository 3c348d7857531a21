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
     * @param data where the journal is that the store copies
     * @return null when the store is a file, or there are mistakes
     */
    static @Nullable StoreServer read(Section root, @Nullable Path data) {
        if (data == null && root.text("store") != null) {
            root.refuseWithout("a journal on disk", "Set data to a directory", "store");
        }
        return read(root);
    }

    /**
     * @return null when there is none, or it is a mistake
     */
    public static @Nullable StoreServer read(Section root) {
        return root.parsed("store", url -> {
            PostgresStore.at(url).close(); // connects to nothing yet
            return new StoreServer(url);
        });
    }

    /** For a user that may only read. */
    public PostgresStore openToRead() {
        return PostgresStore.readOnly(url);
    }

    /** Connects when it is needed. */
    public PostgresStore open() {
        return PostgresStore.at(url);
    }

    /** Shows no password. */
    @Override
    public String toString() {
        return "a PostgreSQL server";
    }
}
