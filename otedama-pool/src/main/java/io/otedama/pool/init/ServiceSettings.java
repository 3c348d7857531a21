package io.otedama.pool.init;

import static io.otedama.pool.init.PoolPlan.entry;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PluginChoice;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Translates a settings file for the systemd service, which runs as another user and cannot see home directories. Only
 * the data directory and the nodes' cookie logins change. The file is read as plain YAML, so the variables that it
 * refers to need not be set. Not thread-safe.
 */
final class ServiceSettings {
    private static final String DATA = "data";
    private static final String COOKIE = "cookie";
    private static final String RPC_USER = "otedama";

    /** The other keys whose value is a file. */
    private static final Set<String> FILE_KEYS = Set.of(
            "chains",
            "firmware",
            "authorityKey",
            "walletKey",
            "merged.walletKey",
            "tls.certificate",
            "tls.key",
            "dashboard.logo");

    /** The keys whose values may contain plug-in parameters. */
    private static final List<String> PLUGIN_KEYS = List.of("login", "listeners", "metrics", "family", "payout");

    /** The directories that {@code ProtectHome} and {@code PrivateTmp} hide from the service. */
    private static final List<String> HIDDEN_DIRECTORIES = List.of("/home", "/root", "/run/user", "/tmp", "/var/tmp");

    /** The mount point in the unit's {@code ReadWritePaths}. */
    static final Path BACKUP_DISK = Path.of("/mnt/backup");

    /** Every value of the placeholders that packages have installed. */
    private static final Set<String> PLACEHOLDER_VALUES =
            Set.of("http://127.0.0.1:8332", RPC_USER, "${OTEDAMA_RPC_PASSWORD}", "0.0.0.0:3333", "/var/lib/otedama");

    private static final Pattern PATH_START = Pattern.compile("(~|\\.\\.?)?/");
    private static final Pattern DATA_LINE = Pattern.compile("(?m)^data:.*$");
    private static final Pattern COOKIE_LINE = Pattern.compile("(?m)^( *(?:- +)?)cookie:.*$");

    private final Path source;
    private final Path serviceData;
    private final Map<String, Object> original;
    private final Map<String, Object> translated;
    private final String password = RpcAuth.randomHex();
    private final RpcAuth login = RpcAuth.of(RPC_USER, password);
    private final Set<String> cookieNodes = new LinkedHashSet<>();
    private final Set<String> variables = new TreeSet<>();
    private final Problems problems = new Problems(key -> key);
    private @Nullable Path backupDirectory;

    /** @throws ConfigurationException if the file cannot be read, or names files that the service could not see */
    ServiceSettings(Path source, Path serviceData) {
        this.source = source;
        this.serviceData = serviceData;
        this.original = YamlFile.document(source);
        this.translated = translateSection("", original);
        translated.put(DATA, serviceData.toString());
        PLUGIN_KEYS.forEach(key -> checkPlugInFiles(key, original.get(key)));
        problems.throwIfAny();
    }

    /** Returns whether a settings file has any value of the operator's, unlike the placeholder that the package installs. */
    static boolean isConfigured(Path file) {
        return !isPlaceholder(YamlFile.document(Files.exists(file) ? file : null));
    }

    private static boolean isPlaceholder(@Nullable Object value) {
        if (value instanceof Map<?, ?> section) {
            return isPlaceholder(section.values());
        }
        return value instanceof Collection<?> values
                ? values.stream().allMatch(ServiceSettings::isPlaceholder)
                : value == null || PLACEHOLDER_VALUES.contains(value.toString());
    }

    /**
     * Returns the original data directory; empty if the pool has none or has never run.
     *
     * @throws ConfigurationException if it is not found and its path depends on the working directory or on environment
     *     variables
     */
    Optional<Path> data() {
        Object configured = original.get(DATA);
        if (configured == null && original.get("payout") == null) {
            return Optional.empty();
        }
        Path data = configured == null ? DataDirectory.DEFAULT_PATH : Path.of(configured.toString());
        if (Files.isDirectory(data)) {
            return Optional.of(data.toAbsolutePath().normalize());
        }
        if (!data.isAbsolute() || !EnvironmentText.variablesIn(data.toString()).isEmpty()) {
            throw new ConfigurationException(
                    DATA,
                    "is " + data + ", which does not exist from here, so the pool's ledger might be left behind",
                    "Write the absolute path of the data directory in " + source);
        }
        return Optional.empty();
    }

    /** Returns the URLs of the nodes that need {@link #rpcAuthLine} in place of their cookie. */
    Set<String> cookieNodes() {
        return cookieNodes;
    }

    String rpcAuthLine() {
        return login.line();
    }

    /** Returns the environment variables that the settings refer to. */
    Set<String> variables() {
        return variables;
    }

    /** Writes the translated settings. They keep their comments, unless the layout is too unusual to edit by line. */
    void writeTo(Path target) throws IOException {
        String note = cookieNodes.isEmpty()
                ? ""
                : "\n# The RPC user " + RPC_USER + " needs this line in the node's configuration:\n# " + rpcAuthLine()
                        + "\n";
        Files.writeString(target, editedText() + note);
        if (!matchesTranslation(target)) {
            DumperOptions style = new DumperOptions();
            style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
            Files.writeString(target, new Yaml(style).dump(translated) + note);
        }
    }

    private String editedText() throws IOException {
        String text = new String(Files.readAllBytes(source), StandardCharsets.UTF_8).stripTrailing() + "\n";
        String data = entry(DATA, serviceData.toString());
        String moved = original.containsKey(DATA)
                ? DATA_LINE.matcher(text).replaceFirst(Matcher.quoteReplacement(data))
                : text + data + "\n";
        return COOKIE_LINE.matcher(moved).replaceAll(line -> {
            String indent = String.valueOf(line.group(1));
            return indent + entry("user", RPC_USER) + "\n" + " ".repeat(indent.length()) + entry("password", password);
        });
    }

    private boolean matchesTranslation(Path file) {
        try {
            return YamlFile.document(file).equals(translated);
        } catch (ConfigurationException e) {
            return false; // The line-based edit produced invalid YAML.
        }
    }

    private Map<String, Object> translateSection(String prefix, Map<?, ?> section) {
        Map<String, Object> result = new LinkedHashMap<>();
        section.forEach((name, value) -> {
            String key = prefix + name;
            if (key.endsWith("nodes." + COOKIE)) {
                cookieNodes.add(String.valueOf(section.get("url")));
                result.put("user", RPC_USER);
                result.put("password", password);
            } else {
                result.put(String.valueOf(name), translate(key, value));
            }
        });
        return result;
    }

    private @Nullable Object translate(String key, @Nullable Object value) {
        if (value instanceof Map<?, ?> section) {
            return translateSection(key + ".", section);
        }
        if (value instanceof List<?> list) {
            List<@Nullable Object> result = new ArrayList<>();
            list.forEach(element -> result.add(translate(key, element)));
            return result;
        }
        if (value instanceof String text && !key.equals(DATA)) {
            variables.addAll(EnvironmentText.variablesIn(text));
            if (FILE_KEYS.contains(key) && !isVisibleToService(text)) {
                reportHidden(key, "is " + text);
            }
            if (key.equals("backup.to") && !BackupSettings.isS3(text)) {
                checkBackupDirectory(key, text);
            }
        }
        return value;
    }

    private void checkBackupDirectory(String key, String path) {
        if (!isVisibleToService(path)) {
            problems.add(
                    key,
                    "is " + path + ", which the service cannot reach",
                    "Name an empty directory on another disk in " + source + ", such as "
                            + BACKUP_DISK.resolve("otedama") + "; the service begins a new backup there");
        } else if (EnvironmentText.variablesIn(path).isEmpty()) {
            backupDirectory = Path.of(path).normalize();
        }
    }

    /** Returns the directory of the continuous backup; empty if there is none, or a variable names it. */
    Optional<Path> backupDirectory() {
        return Optional.ofNullable(backupDirectory);
    }

    /**
     * Reports plug-in parameters that name files which the service cannot see. Only the plug-in knows which parameters
     * are files, so this checks whether a value looks like a path. Values are not printed, because they may be secrets.
     */
    private void checkPlugInFiles(String key, @Nullable Object value) {
        String text = value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(value);
        PluginChoice.parametersIn(text).forEach((parameter, parameterValue) -> {
            String path = parameterValue.replaceFirst("^file:(//)?", "");
            if (looksLikeFile(path) && !isVisibleToService(path)) {
                reportHidden(key + "." + parameter, "names a file");
            }
        });
    }

    private static boolean looksLikeFile(String text) {
        return PATH_START.matcher(text).lookingAt() || new File(text).isFile();
    }

    private void reportHidden(String key, String description) {
        problems.add(
                key,
                description + ", which the service cannot reach",
                "Copy the file to /etc/otedama, or to " + serviceData
                        + " after the import if the pool writes it. Give the user otedama access, and write that absolute path in "
                        + source);
    }

    private static boolean isVisibleToService(String path) {
        return path.startsWith("${")
                || (path.startsWith("/")
                        && HIDDEN_DIRECTORIES.stream().noneMatch(Path.of(path).normalize()::startsWith));
    }
}
