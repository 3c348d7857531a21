package io.otedama.pool;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the coin daemons that tests run against. */
final class RealNode {
    /** The environment variable that points to a litecoind outside the {@code PATH}. */
    static final String VARIABLE = "OTEDAMA_LITECOIND";

    /** The environment variable that points to a bitcoind, such as the Bitcoin Knots that {@code .ci/run} unpacks. */
    static final String BITCOIND = "OTEDAMA_BITCOIND";

    /** The environment variable that points to a folder with one {@code COIN-VERSION} folder per daemon. */
    static final String FOLDER = "OTEDAMA_DAEMONS";

    private static final Logger LOG = LoggerFactory.getLogger(RealNode.class);
    private static final Pattern VERSION = Pattern.compile("version v?\\d");

    private static final String NOT_FOUND_MESSAGE =
            "no litecoind found: install litecoind (Debian: apt-get install litecoind) or set " + VARIABLE
                    + " to its path";

    private RealNode() {}

    /**
     * Returns the daemon's executable. If it is missing, the calling test is skipped, or fails when {@code CI=true}, so
     * that CI cannot skip it unnoticed.
     */
    static Path requireOrSkip() {
        return requireOrSkip(System.getenv());
    }

    static Path requireOrSkip(Map<String, String> environment) {
        Optional<Path> found = locate(environment);
        if (found.isEmpty() && "true".equals(environment.get("CI"))) {
            Assertions.fail(NOT_FOUND_MESSAGE);
        }
        Assumptions.assumeTrue(found.isPresent(), NOT_FOUND_MESSAGE);
        return found.orElseThrow();
    }

    /**
     * Finds the daemon of any coin. If none runs on this host, logs a warning and never fails, because few hosts have
     * them all.
     *
     * @param home a directory that the daemon may write to
     */
    static Optional<Path> find(String coin, Map<String, String> environment, Path home) {
        Optional<Path> found = Stream.concat(
                        Stream.of(environment.getOrDefault(FOLDER, ""))
                                .filter(folder -> !folder.isBlank())
                                .flatMap(folder -> list(new File(folder)))
                                .filter(folder -> folder.getName().startsWith(coin + "-"))
                                .flatMap(RealNode::list)
                                .filter(file -> file.getName().endsWith("d"))
                                .map(File::toPath),
                        installed(coin, environment).stream())
                .filter(daemon -> runs(daemon, home))
                .findFirst();
        if (found.isEmpty()) {
            LOG.warn(
                    "skipped what needs {}: no folder {}-VERSION in {} has a daemon that runs here",
                    coin,
                    coin,
                    FOLDER);
        }
        return found;
    }

    private static Optional<Path> installed(String coin, Map<String, String> environment) {
        return switch (coin) {
            case "litecoin" -> locate(environment);
            case "bitcoin" ->
                Optional.ofNullable(environment.get(BITCOIND))
                        .filter(path -> !path.isBlank())
                        .map(Path::of);
            default -> Optional.empty();
        };
    }

    /** Skips the calling test; never returns. */
    static <T> T skipWithout(String coin) {
        return Assumptions.abort("No " + coin + " daemon that runs on this host was found. Set "
                + (coin.equals("bitcoin") ? BITCOIND + " or " : "") + FOLDER + ".");
    }

    private static Stream<File> list(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of).sorted();
    }

    /**
     * Returns whether the daemon runs, judged by its output. The exit code does not help: old daemons exit with 1 after
     * printing their version, as does one that needs a newer glibc.
     */
    private static boolean runs(Path daemon, Path home) {
        ProcessBuilder versionCommand =
                new ProcessBuilder(daemon.toString(), "-version", "-datadir=" + home).redirectErrorStream(true);
        versionCommand.environment().put("HOME", home.toString());
        String output;
        try {
            output = new String(versionCommand.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            output = e.toString();
        }
        boolean runs = VERSION.matcher(output).find();
        if (!runs) {
            LOG.warn("{} does not run: {}", daemon, output.strip());
        }
        return runs;
    }

    /** Finds litecoind. A configured path that is not executable is a configuration error, not a reason to skip. */
    private static Optional<Path> locate(Map<String, String> environment) {
        String configuredPath = environment.get(VARIABLE);
        if (configuredPath != null && !configuredPath.isBlank()) {
            Path path = Path.of(configuredPath);
            Assertions.assertTrue(Files.isExecutable(path), () -> VARIABLE + " names no executable: " + path);
            return Optional.of(path);
        }
        return Stream.of(environment.getOrDefault("PATH", "").split(Pattern.quote(File.pathSeparator)))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, "litecoind"))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
