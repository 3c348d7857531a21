package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Directories;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.TypedPath;
import io.otedama.pool.input.YamlFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings file that every command reads without {@code --config}: pool.yaml in the working directory, or else the
 * installed service's. It is not read for another pool, whose ledger must not get this one's wallet.
 *
 * @param file need not exist
 * @param isInstalled whether it is the service's
 */
public record DefaultSettings(Path file, boolean isInstalled) {
    /** The file that {@code init} writes. */
    public static final Path LOCAL_FILE = Path.of("pool.yaml");

    static final String HELP = "Default: ./pool.yaml, or else the installed service's";

    private static final String INSTALLED = "otedama.config";
    private static final String DATA = "data";

    /** A package's wrapper names the service's file in the system property {@code otedama.config}. */
    static DefaultSettings find() {
        String installed = System.getProperty(INSTALLED);
        return installed == null || Files.exists(LOCAL_FILE) || !Files.isReadable(Path.of(installed))
                ? new DefaultSettings(LOCAL_FILE, false)
                : new DefaultSettings(Path.of(installed), true);
    }

    /** Returns whether commands fall back on the settings of an installed service. */
    public static boolean hasService() {
        return System.getProperty(INSTALLED) != null;
    }

    /**
     * Returns the settings of the signer's service.
     *
     * @throws ConfigurationException if the host has several signers
     */
    public static Optional<Path> ofInstalledSigner() {
        String installed = System.getProperty(INSTALLED);
        try {
            List<Path> files = installed == null
                    ? List.of()
                    : Directories.list(Path.of(installed).resolveSibling(""), "signer-*.yaml");
            if (files.size() > 1) {
                throw new ConfigurationException(
                        "--config", "is missing, and this host has several signers", "Name one of " + files);
            }
            return files.stream().findFirst();
        } catch (IOException e) {
            return Optional.empty(); // They are not this user's.
        }
    }

    /**
     * Returns whether the file exists, and describes the data directory that the option or a variable names, if any. An invalid
     * file describes none, since the user did not ask for it to be read.
     */
    boolean appliesTo(@Nullable Path dataOption, Map<String, String> variables) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        Section given = section(Map.of(), variables);
        if (dataOption == null && !given.has(DATA)) {
            return true;
        }
        try {
            Path described = dataOf(section(YamlFile.document(file), Map.of()));
            Path named = dataOption != null ? dataOption : given.path(DATA);
            return described != null && named != null && Files.isSameFile(described, named);
        } catch (ConfigurationException | IOException e) {
            return false;
        }
    }

    /** @throws ConfigurationException if the settings have no data directory */
    static @Nullable Path dataOf(Section root) {
        if (root.has(DATA)) {
            return root.path(DATA);
        }
        if (root.has("payout")) {
            return TypedPath.requireAnchored(DATA, DataDirectory.DEFAULT_PATH);
        }
        throw new ConfigurationException(
                "--data",
                "is missing",
                "Name the pool's data directory with --data or OTEDAMA_DATA, or with --config the settings that set data");
    }

    static Section section(Map<String, Object> values, Map<String, String> variables) {
        return EnvironmentSettings.section("", values, variables, Set.of(), key -> key);
    }
}
