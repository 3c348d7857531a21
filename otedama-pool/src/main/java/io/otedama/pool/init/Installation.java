package io.otedama.pool.init;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Directories;
import io.otedama.operation.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
     * @throws ConfigurationException if a given path does not exist, or this user may not reach it
     */
    static Installation fromOptions(@Nullable Path directory, @Nullable Path configFile, UserAccount account) {
        if (directory != null) {
            requireReachable("--node-dir", directory);
            if (!Files.isDirectory(directory)) {
                throw new ConfigurationException(
                        "--node-dir", directory + " is not a directory", "Give the directory of the daemon's -datadir");
            }
            OtherFamilies.reject(directory);
        }
        if (configFile == null) {
            Path data = Optional.ofNullable(directory).orElseThrow().toAbsolutePath();
            return new Installation(kindOf(data), data);
        }
        requireReachable("--node-conf", configFile);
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

    /**
     * Reports a parent directory that this user may not enter, which would make the path look as if it did not exist.
     */
    private static void requireReachable(String option, Path path) {
        for (Path ancestor = path.toAbsolutePath().getParent(); ancestor != null; ancestor = ancestor.getParent()) {
            if (Files.isDirectory(ancestor) && !Files.isExecutable(ancestor)) {
                throw new ConfigurationException(
                        option,
                        path + " cannot be reached, because this user has no permission to enter " + ancestor,
                        "Run " + Operation.INIT.command() + " as the daemon's user, or give the node's credentials"
                                + " with --node http://user:password@127.0.0.1:PORT");
            }
        }
    }

    /**
     * Recognises the daemon by its configuration file, the directory's name or its PID file, in that order: Litecoin
     * Core 0.21.2, for one, writes {@code bitcoind.pid}.
     */
    private static DaemonKind kindOf(Path directory) {
        String name = String.valueOf(directory.getFileName());
        Optional<DaemonKind> unlisted = onlyConfigFile(directory).map(DaemonKind::ofConfigFile);
        return findKnownKind(kind -> Files.exists(directory.resolve(kind.configFile())))
                .or(() -> findKnownKind(
                        kind -> name.equals(kind.unixDirectory()) || name.equalsIgnoreCase(kind.directory())))
                .or(() -> unlisted.filter(kind -> setsRpcPort(new Installation(kind, directory))))
                .or(() -> findKnownKind(kind -> hasPidFile(directory, kind)))
                .or(() -> unlisted)
                .orElse(DaemonKind.BITCOIN);
    }

    private static Optional<DaemonKind> findKnownKind(Predicate<DaemonKind> test) {
        return DaemonKind.ALL.stream().filter(test).findFirst();
    }

    /** Distinguishes an unlisted coin's configuration from a stray file in the directory of a listed one. */
    private static boolean setsRpcPort(Installation candidate) {
        DaemonConfig config = DaemonConfig.read(candidate);
        return config.value(config.network(), "rpcport").isPresent();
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
            return Optional.empty(); // The node search reports the unreadable directory.
        }
    }
}
