package io.otedama.pool.init;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The operating system account that runs {@code init}, which determines the daemons' default data directories.
 * Immutable.
 *
 * @param system the value of {@code os.name}
 * @param javaHome the value of {@code user.home}, used when the environment names no home directory
 */
record UserAccount(String system, Path javaHome, Map<String, String> variables) {
    /** The data directory of Ubuntu's {@code bitcoin-core} snap, relative to the home directory. */
    private static final String BITCOIN_SNAP = "snap/bitcoin-core/common/.bitcoin";

    static UserAccount current() {
        return new UserAccount(
                System.getProperty("os.name", ""), Path.of(System.getProperty("user.home", "")), System.getenv());
    }

    /** Returns the daemons whose default data directory exists. */
    List<Installation> installations() {
        return DaemonKind.ALL.stream()
                .flatMap(kind -> dataDirectories(kind).stream()
                        .filter(Files::isDirectory)
                        .map(directory -> new Installation(kind, directory)))
                .toList();
    }

    List<Path> dataDirectories(DaemonKind kind) {
        String name = system.toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            // Bitcoin Core 28 moved to the Local folder, but keeps using an existing Roaming one.
            Path appData = path("USERPROFILE").orElse(javaHome).resolve("AppData");
            return List.of(
                    path("APPDATA").orElse(appData.resolve("Roaming")).resolve(kind.directory()),
                    path("LOCALAPPDATA").orElse(appData.resolve("Local")).resolve(kind.directory()));
        }
        Path home = path("HOME").orElse(javaHome);
        if (name.startsWith("mac")) {
            return List.of(
                    home.resolve("Library").resolve("Application Support").resolve(kind.directory()));
        }
        Path standard = home.resolve(kind.unixDirectory());
        return kind.equals(DaemonKind.BITCOIN) ? List.of(standard, home.resolve(BITCOIN_SNAP)) : List.of(standard);
    }

    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }

    private Optional<Path> path(String variable) {
        return variable(variable).map(Path::of);
    }
}
