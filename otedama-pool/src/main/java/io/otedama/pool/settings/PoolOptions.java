package io.otedama.pool.settings;

import io.otedama.internal.Log;
import io.otedama.internal.OptionalLibrary;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.operation.Operation;
import io.otedama.pool.input.CodeSettings;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.FlatSettings;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.TypedPath;
import io.otedama.pool.input.YamlFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code run} and {@code check}. {@link #load} merges them with the settings file and the environment;
 * options override environment variables, which override the file.
 */
@SuppressWarnings("UnusedVariable") // The options are read reflectively, by field name.
public final class PoolOptions extends SharedOptions {
    private static final Log LOG = Log.of(PoolOptions.class);

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "Settings file in YAML (see pool.yaml). Other options override its keys. " + DefaultSettings.HELP
                            + ", unless you give nodes, or another data directory than the one in that file.")
    private @Nullable Path config;

    @Option(
            names = "--node",
            paramLabel = "URL",
            description = {
                "JSON-RPC URL of a node, http://user:password@host:port. Repeat it to add failover nodes.",
                "Other users of this host can see a password given here; write $${NAME} in single quotes "
                        + "to read it from the environment."
            })
    private @Nullable List<String> nodes;

    @Option(
            names = "--family",
            paramLabel = "NAME[:key=value,...]",
            description =
                    "The coin family, for coins that are not derived from Bitcoin: monero or the name of a plug-in."
                            + " monero:mode=fast verifies shares faster with 2 GiB more memory.")
    private @Nullable String family;

    @Option(
            names = "--cookie",
            paramLabel = "FILE",
            description = "The node's .cookie file, used for every --node without credentials.")
    private @Nullable String cookie;

    @Option(
            names = "--zmq",
            paramLabel = "ENDPOINT",
            description = "The node's zmqpubhashblock address, tcp://host:port, for faster block notifications. "
                    + "Repeatable.")
    private @Nullable List<String> zmq;

    @Option(
            names = "--template-provider",
            paramLabel = "HOST:PORT[/KEY]",
            description = {
                "A Stratum V2 Template Provider that supplies block templates and receives solutions. "
                        + "--node is still required.",
                "KEY is its authority key; without it the provider is not authenticated. Default: "
                        + "templates come from --node."
            })
    private @Nullable String templateProvider;

    @Option(
            names = "--address",
            paramLabel = "ADDR",
            description = "Address that receives the pool's block rewards. With --payout and --wallet, use an "
                    + "address of that wallet.")
    private @Nullable String address;

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description = "PEM file with the server's certificate chain; enables TLS (stratum+ssl) for miners. "
                    + "Reloaded when it changes.")
    private @Nullable String tlsCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "PEM file with the certificate's private key (PKCS#8), readable only by its owner.")
    private @Nullable String tlsKey;

    @Option(
            names = "--sv2-acknowledge",
            paramLabel = "N",
            hidden = true,
            description = "Accepted shares per Stratum V2 acknowledgement; 1 acknowledges each share.")
    private @Nullable String sv2Acknowledge;

    @Option(
            names = "--http-access",
            paramLabel = "WHAT",
            description = "What can be read over HTTP without credentials: miners (pool and miner statistics), pool"
                    + " (pool statistics only) or none. Default " + HttpPort.DEFAULT_ACCESS + ".")
    private @Nullable String httpAccess;

    @Option(names = "--http-tls", description = "Serve HTTPS with the certificate of --tls-certificate.")
    private boolean httpTls;

    @Option(
            names = "--wallet",
            paramLabel = "URL",
            description = "URL of the node wallet that pays miners, http://user:password@host:port/wallet/NAME. "
                    + "Balances of at least 0.01 coins are paid hourly. Default: the pool sends no payments.")
    private @Nullable String wallet;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "PostgreSQL URL of the query store. Default: store.db in --data.")
    private @Nullable String store;

    @Option(
            names = "--start-timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for the first block template from a node. Default 60.")
    private @Nullable String startTimeout;

    /** The settings of an embedding application; null for a command. */
    private @Nullable Map<?, ?> hosted;

    /** An application has no options, and may lack picocli, whose annotations mark them. */
    private boolean isEmbedded;

    private PluginSettings.@Nullable HostObjects host = PluginSettings.HostObjects.NONE;
    private Map<String, String> processVariables = System.getenv();
    private CodeSettings code = new CodeSettings();
    private CustomParts custom = CustomParts.NONE;

    /**
     * Creates the options of an embedding application, which has no command line.
     *
     * @param settings in the form that {@link FlatSettings} accepts; used only if there is no file
     */
    public static PoolOptions ofHost(
            @Nullable Path file, Map<?, ?> settings, Map<String, String> variables, PluginSettings.HostObjects host) {
        PoolOptions options = new PoolOptions();
        options.config = file;
        options.hosted = file == null ? settings : null;
        options.isEmbedded = true;
        options.processVariables = variables;
        options.host = host;
        return options;
    }

    /** Adds what the application has set in Java, which overrides the file and the environment. Returns this. */
    public PoolOptions with(CodeSettings settings, CustomParts parts) {
        code = settings.copy();
        custom = parts;
        return this;
    }

    /** Creates options that read only a file, skipping its login, listener and metrics plug-ins. */
    public static PoolOptions ofFile(Path file) {
        PoolOptions options = new PoolOptions();
        options.config = file;
        options.host = null;
        return options;
    }

    /**
     * Loads the settings.
     *
     * @throws io.otedama.error.ConfigurationException listing every error
     */
    public PoolSettings load() {
        return load(new EnvironmentText(processVariables::get));
    }

    /** Loads the settings with the given values for <code>${NAME}</code> references. */
    public PoolSettings load(EnvironmentText references) {
        return load(references, false, file -> {});
    }

    /** Like {@link #load()}, and reports the other files that a start needs, such as certificates and secrets. */
    public PoolSettings loadAndListFiles(Consumer<Path> inputFiles) {
        return load(new EnvironmentText(processVariables::get), false, inputFiles);
    }

    /**
     * Like {@link #load()}, for an application that is about to open the pool with its own class path.
     *
     * @throws io.otedama.error.ConfigurationException listing every setting whose library is missing, or else every error
     */
    public PoolSettings loadAndRequireLibraries() {
        return load(new EnvironmentText(processVariables::get), true, file -> {});
    }

    private PoolSettings load(EnvironmentText references, boolean requireLibraries, Consumer<Path> inputFiles) {
        Problems problems = new Problems(this::written);
        Path unreadFile = requireLibraries
                        && config != null
                        && OptionalLibrary.YAML
                                .problem(PoolOptions.class, "config")
                                .isPresent()
                ? config
                : null;
        Map<String, Object> document = unreadFile != null ? new LinkedHashMap<>() : document(problems);
        FileWarnings.warnAboutSecrets(config, document);
        document.putAll(options());
        code.applyTo(document, processVariables, problems);
        if (cookie != null && nodes == null) {
            problems.add("cookie", "has no effect without --node", "Add the --node that the cookie belongs to");
        }
        if (config != null) {
            NodeReader.loadNewerChains(config, problems);
        }
        EnvironmentSettings variables = variables();
        EnvironmentText environment = references.with(variables);
        if (requireLibraries) {
            new RequiredLibraries(new Section("", document, new Problems(key -> key), environment), custom)
                    .require(unreadFile, this::written);
        }
        PoolSettings settings =
                new SettingsReader(new Section("", document, problems, environment), problems).read(host, custom);
        variables.inputFiles().forEach(inputFiles);
        variables.typoWarnings().forEach(unknown -> LOG.warn("Unknown environment variable {}", unknown));
        FileWarnings.warnAboutEmptyKeys(config, document);
        environment
                .quotedVariables()
                .forEach(name -> LOG.warn(
                        "The value of ${{}} is enclosed in quotes, which count as part of a password. Docker does"
                                + " not strip quotes in environment files; remove them unless they belong to the value",
                        name));
        return settings;
    }

    private Map<String, Object> document(Problems problems) {
        return hosted != null
                ? FlatSettings.document(hosted, problems)
                : config == null ? new LinkedHashMap<>() : YamlFile.document(config);
    }

    /** Returns an application's settings from all sources, as they are written. */
    public Section unvalidated() {
        Problems unused = new Problems(this::written);
        Map<String, Object> document = document(unused);
        code.applyTo(document, processVariables, unused);
        return new Section("", document, unused, new EnvironmentText(processVariables::get).with(variables()));
    }

    /** Reads the {@link DefaultSettings} if there is no {@code --config}. */
    public void useDefaultFile() {
        defaultTo(DefaultSettings.find());
    }

    /**
     * Uses these settings unless options or variables describe another pool. Warns if the file exists but is not used, and if it
     * is missing while no node is named, which {@link #load} then reports as an error.
     */
    public void defaultTo(DefaultSettings settings) {
        if (config != null) {
            return;
        }
        Path file = settings.file();
        boolean exists = Files.exists(file);
        if (exists && !describesAnotherPoolThan(settings)) {
            config = file;
            LOG.info("Reading the settings from {}", file.toAbsolutePath());
        } else if (exists) {
            LOG.warn(
                    "{} is not read when options or OTEDAMA_* variables give nodes or another data directory, so none"
                            + " of its keys apply. Add --config {} to combine them",
                    file.toAbsolutePath(),
                    file);
        } else if (nodes == null && !variables().has("nodes")) {
            LOG.warn(
                    "There is no {} in the working directory. Run " + Operation.INIT.command() + " to write one", file);
        }
    }

    private boolean describesAnotherPoolThan(DefaultSettings settings) {
        if (options().isEmpty() && !isConfiguredByVariables()) {
            return false;
        }
        if (nodes != null || variables().has("nodes") || variables().has("upstreams")) {
            return true;
        }
        // The service's secrets may set its data directory.
        Map<String, String> own = settings.isInstalled() ? Map.of() : processVariables;
        Object data = options().get("data");
        return !settings.appliesTo(
                data == null
                        ? null
                        : new Problems(key -> key).attempt(key -> key, () -> TypedPath.parse(data.toString())),
                own);
    }

    /** Returns the settings file, or null if there is none. */
    @Nullable
    public Path file() {
        return config;
    }

    /** Returns the Bitcoin-like nodes of settings that may have mistakes elsewhere. */
    public List<NodeEndpoint> nodes() {
        Problems unused = new Problems(this::written);
        Map<String, Object> document = YamlFile.document(config);
        document.putAll(options());
        Section root = new Section("", document, unused, new EnvironmentText(processVariables::get).with(variables()));
        return root.has(FamilySettings.KEY) ? List.of() : NodeReader.nodes(root);
    }

    private EnvironmentSettings variables() {
        Set<String> overridden = new HashSet<>(options().keySet());
        overridden.addAll(code.keys());
        return new EnvironmentSettings(processVariables, overridden);
    }

    /** Returns a settings key as the user wrote it. */
    @Override
    public String written(String key) {
        return variables().sourceOf(key).orElseGet(() -> inFileOrOption(key));
    }

    private String inFileOrOption(String key) {
        if (isEmbedded) {
            return key;
        }
        String root = topLevelKey(key);
        if (config != null && !root.equals("cookie") && !options().containsKey(root)) {
            return key;
        }
        if (isConfiguredByVariables() && !root.equals("cookie")) {
            return EnvironmentSettings.name(root) + key.substring(root.length());
        }
        return super.written(!root.equals("tls") ? key : key.equals("tls.key") ? "tlsKey" : "tlsCertificate");
    }

    /**
     * Returns whether only environment variables configure the pool, as in a container. A missing key is then named by
     * the variable that would set it.
     */
    private boolean isConfiguredByVariables() {
        return options().isEmpty() && keys().stream().anyMatch(variables()::has);
    }

    @Override
    public Map<String, Object> options() {
        if (isEmbedded) {
            return new LinkedHashMap<>();
        }
        Map<String, Object> options = super.options();
        options.remove("config");
        options.remove("cookie");
        if (nodes != null) {
            options.put("nodes", nodes.stream().map(this::node).toList());
        }
        Map<String, Object> tls = new LinkedHashMap<>();
        for (String part : List.of("Certificate", "Key")) {
            Object file = options.remove("tls" + part);
            if (file != null) {
                tls.put(part.toLowerCase(Locale.ROOT), file);
            }
        }
        if (!tls.isEmpty()) {
            options.put("tls", tls);
        }
        return options;
    }

    private Object node(String url) {
        return cookie == null || url.indexOf('@') >= 0 ? url : Map.of("url", url, "cookie", cookie);
    }
}
