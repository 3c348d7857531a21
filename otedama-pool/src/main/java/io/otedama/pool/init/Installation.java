package io.otedama.pool.init;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where one daemon keeps its files. Immutable.
 *
 * @param directory its data directory, unless the configuration moves that with {@code datadir}
 * @param configFile need not exist
 */
record Installation(DaemonKind kind, Path directory, Path configFile) {
    Installation(DaemonKind kind, Path directory) {
        this(kind, directory, directory.resolve(kind.configFile()));
    }

    /**
     * Returns the installation that {@code --node-dir} and {@code --node-conf} name; at least one must be given.
     *
     * @throws ConfigurationException if a given path does not exist
     */
    static Installation named(@Nullable Path directory, @Nullable Path configFile, UserAccount account) {
        if (directory != null && !Files.isDirectory(directory)) {
            throw new ConfigurationException(
                    "--node-dir", directory + " is not a directory", "Give the directory of the daemon's -datadir");
        }
        if (configFile == null) {
            Path data = Optional.ofNullable(directory).orElseThrow().toAbsolutePath();
            return new Installation(kindOf(data), data);
        }
        if (!Files.isRegularFile(configFile)) {
            throw new ConfigurationException(
                    "--node-conf", configFile + " is not a file", "Give the file of the daemon's -conf");
        }
        Path file = configFile.toAbsolutePath();
        DaemonKind kind = DaemonKind.ofConfigFile(String.valueOf(file.getFileName()));
        if (directory != null) {
            return new Installation(
                    DaemonKind.ALL.contains(kind) ? kind : kindOf(directory), directory.toAbsolutePath(), file);
        }
        Path data = account.dataDirectories(kind).stream()
                .filter(candidate -> DaemonKind.ALL.contains(kind) && Files.isDirectory(candidate))
                .findFirst()
                .orElse(file.resolveSibling("."));
        return new Installation(kind, data.normalize(), file);
    }

    /** Recognises the daemon by its configuration file, its PID file or the directory's name. */
    private static DaemonKind kindOf(Path directory) {
        String name = String.valueOf(directory.getFileName());
        return DaemonKind.ALL.stream()
                .filter(kind -> Files.exists(directory.resolve(kind.configFile())) || hasPidFile(directory, kind))
                .findFirst()
                .or(() -> DaemonKind.ALL.stream()
                        .filter(kind -> name.equals(kind.unixDirectory()) || name.equalsIgnoreCase(kind.directory()))
                        .findFirst())
                .or(() -> onlyConfigFile(directory).map(DaemonKind::ofConfigFile))
                .orElse(DaemonKind.BITCOIN);
    }

    private static boolean hasPidFile(Path directory, DaemonKind kind) {
        return kind.networks().stream()
                .anyMatch(net ->
                        Files.exists(directory.resolve(net.subdirectory()).resolve(kind.pidFile())));
    }

    private static Optional<String> onlyConfigFile(Path directory) {
        try {
            List<Path> files = Directories.list(directory, "*.conf");
            return files.size() == 1 ? Optional.of(String.valueOf(files.get(0).getFileName())) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the search reports the unreadable directory
        }
    }
}
