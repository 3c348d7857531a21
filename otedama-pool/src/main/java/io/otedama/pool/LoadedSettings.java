package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Settings, with the content that their file had when they were loaded. Immutable. */
final class LoadedSettings {
    private final @Nullable Path file;
    private final byte @Nullable [] content;
    private final PoolSettings settings;

    /** @throws ConfigurationException listing every error */
    LoadedSettings(PoolOptions options) {
        Path named = options.file();
        file = named != null && Files.isRegularFile(named) ? named : null;
        content = read(); // First, so that an edit during the load counts as a change.
        settings = options.load();
    }

    PoolSettings settings() {
        return settings;
    }

    /** Returns null if there is no file, or it is a pipe, which can be read only once. */
    @Nullable
    Path file() {
        return file;
    }

    boolean hasFileChanged() {
        return !Arrays.equals(content, read());
    }

    private byte @Nullable [] read() {
        try {
            return file == null ? null : BoundedFile.readConfig(file);
        } catch (IOException | ConfigurationException e) {
            return null; // Loading the settings reports why.
        }
    }
}
