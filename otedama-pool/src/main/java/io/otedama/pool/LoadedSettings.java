package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ServiceUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Settings, with the content that their file had when they were loaded. Immutable. */
final class LoadedSettings {
    /** Null if there is no file, or it is a pipe, which can be read only once. */
    private final @Nullable Path file;

    private final byte @Nullable [] content;
    private final PoolSettings settings;
    private final List<Path> inputFiles;
    private final List<?> inputVersions;

    /** @throws ConfigurationException listing every error */
    LoadedSettings(PoolOptions options) {
        Path named = options.file();
        file = named != null && Files.isRegularFile(named) ? named : null;
        content = read(); // First, so that an edit during the load counts as a change.
        List<Path> inputs = new ArrayList<>();
        settings = options.loadAndListFiles(inputs::add);
        Optional.ofNullable(settings.data()).ifPresent(ServiceUser::rejectRoot);
        boolean canLoadAgain =
                (named == null || file != null) && inputs.stream().allMatch(Files::isRegularFile);
        inputFiles = canLoadAgain ? List.copyOf(inputs) : List.of();
        inputVersions = inputVersions();
    }

    PoolSettings settings() {
        return settings;
    }

    /** Returns a value that changes with the file, and with those that it named. */
    List<?> versionOnDisk() {
        return List.of(file == null ? List.of() : version(file), inputVersions());
    }

    /** Returns the files on which {@link #versionOnDisk} depends. */
    List<Path> files() {
        return Stream.concat(Stream.ofNullable(file), inputFiles.stream()).toList();
    }

    boolean haveInputFilesChanged() {
        return !inputVersions.equals(inputVersions());
    }

    /** @throws ConfigurationException if a file that the settings named is gone */
    void requireInputFiles() {
        for (Path input : inputFiles) {
            if (!Files.isReadable(input)) {
                throw new ConfigurationException(
                        input.toString(), "is missing or cannot be read", "Restore it before the next start");
            }
        }
    }

    private List<?> inputVersions() {
        return inputFiles.stream().map(LoadedSettings::version).toList();
    }

    private static List<?> version(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Arrays.asList(
                    attributes.lastModifiedTime(), attributes.size(), attributes.fileKey(), Files.isReadable(file));
        } catch (IOException e) {
            return List.of("missing");
        }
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
