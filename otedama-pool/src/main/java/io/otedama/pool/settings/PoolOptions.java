package io.otedama.pool.settings;

import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.FlatSettings;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/**
 * Where {@code run} and {@code check} take their settings from: a file, options, or a file of which options replace some
 * keys.
 */
@SuppressWarnings("UnusedVariable") // options are read by the names of their fields
public final class PoolOptions extends SharedOptions {
    private static final Logger LOG = LoggerFactory.getLogger(PoolOptions.class);

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Settings in YAML; see pool.yaml. Options below replace what it says.")
    private @Nullable Path config;

    @Option(
            names = "--node",
            paramLabel = "URL",
            description = {
                "JSON-RPC of a coin daemon, http://user:password@host:port. Repeat it: the next takes over when one"
                        + " fails.",
                "Other users of this machine see a password given here; $${NAME} (quoted) reads it from the"
                        + " environment."
            })
    private @Nullable List<String> nodes;

    @Option(
            names = "--cookie",
            paramLabel = "FILE",
            description = "The daemon's .cookie file, for every --node without user and password.")
    private @Nullable String cookie;

    @Option(
            names = "--zmq",
            paramLabel = "ENDPOINT",
            description = "The daemon's zmqpubhashblock, tcp://host:port. Optional; repeatable.")
    private @Nullable List<String> zmq;

    @Option(
            names = "--template-provider",
            paramLabel = "HOST:PORT[/KEY]",
            description = {
                "A Stratum V2 Template Provider that gives the work and takes solutions, beside --node.",
                "Its KEY proves that it is the one. Default: the daemon itself gives the work."
            })
    private @Nullable String templateProvider;

    @Option(
            names = "--address",
            paramLabel = "ADDR",
            description = "Where blocks pay the pool. With --payout and --wallet: an address of that wallet.")
    private @Nullable String address;

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description =
                    "PEM: this server's certificate, then those that vouch for it. Miners may use stratum+ssl then."
                            + " Read again when it changes.")
    private @Nullable String tlsCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "PEM: the key of --tls-certificate, PKCS#8, readable by its owner only.")
    private @Nullable String tlsKey;

    @Option(
            names = "--sv2-acknowledge",
            paramLabel = "N",
            hidden = true,
            description = "Accepted shares that one acknowledgement of --sv2 speaks for; 1: each gets its own.")
    private @Nullable String sv2Acknowledge;

    @Option(
            names = "--http-access",
            paramLabel = "WHAT",
            description = "What everybody may read there: miners (all but the operator's), pool, or none. Default "
                    + HttpPort.DEFAULT_ACCESS + ".")
    private @Nullable String httpAccess;

    @Option(names = "--http-tls", description = "HTTPS there, with --tls-certificate.")
    private boolean httpTls;

    @Option(
            names = "--wallet",
            paramLabel = "URL",
            description =
                    "Pays what is owed from this wallet of the daemon, http://user:password@host:port/wallet/NAME,"
                            + " once an hour from a hundredth of a coin on. Default: nobody pays.")
    private @Nullable String wallet;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "A PostgreSQL database for the query store, in place of store.db in --data.")
    private @Nullable String store;

    @Option(
            names = "--start-timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for the first work from a daemon. Default 60.")
    private @Nullable String startTimeout;

    /** Of an application; null for a command. */
    private @Nullable Map<?, ?> hosted;

    private PluginSettings.@Nullable OfHost host = PluginSettings.OfHost.NONE;
    private Map<String, String> processVariables = System.getenv();

    /**
     * What an application gives in place of options.
     *
     * @param settings as {@link FlatSettings} takes them; they count when there is no file
     */
    public static PoolOptions ofHost(
            @Nullable Path file, Map<?, ?> settings, Map<String, String> variables, PluginSettings.OfHost host) {
        PoolOptions options = new PoolOptions();
        options.config = file;
        options.hosted = file == null ? settings : null;
        options.processVariables = variables;
        options.host = host;
        return options;
    }

    /** A file alone, without its logins, listeners and metrics. */
    public static PoolOptions ofFile(Path file) {
        PoolOptions options = new PoolOptions();
        options.config = file;
        options.host = null;
        return options;
    }

    /**
     * The settings.
     *
     * @throws io.otedama.error.ConfigurationException with every mistake
     */
    public PoolSettings load() {
        return load(new EnvironmentText(processVariables::get));
    }

    /** The same with other values for <code>${NAME}</code>. */
    public PoolSettings load(EnvironmentText references) {
        Problems problems = new Problems(this::written);
        Map<String, Object> document =
                hosted == null ? YamlFile.document(config) : FlatSettings.document(hosted, problems);
        FileWarnings.ofSecrets(config, document);
        document.putAll(options());
        if (cookie != null && nodes == null) {
            problems.add("cookie", "stands alone", "Say with --node whose cookie it is");
        }
        if (config != null) {
            NodeReader.newerChains(config, problems);
        }
        EnvironmentSettings variables = variables();
        EnvironmentText environment = references.with(variables);
        PoolSettings settings =
                new SettingsReader(new Section("", document, problems, environment), problems).read(host);
        variables.doubts().forEach(doubt -> LOG.warn("the environment has {}", doubt));
        FileWarnings.ofEmptyKeys(config, document);
        environment
                .quoted()
                .forEach(name -> LOG.warn(
                        "the value of ${{}} begins and ends with a quote, which counts as a part of a password:"
                                + " environment files of Docker are not read by a shell. Leave the quotes out there,"
                                + " unless they belong to it",
                        name));
        return settings;
    }

    /** The file of settings, if there is one. */
    @Nullable
    public Path file() {
        return config;
    }

    /** The daemons alone, of settings that may have mistakes elsewhere. */
    public List<NodeEndpoint> nodes() {
        Problems unused = new Problems(this::written);
        Map<String, Object> document = YamlFile.document(config);
        document.putAll(options());
        return NodeReader.nodes(
                new Section("", document, unused, new EnvironmentText(processVariables::get).with(variables())));
    }

    private EnvironmentSettings variables() {
        return new EnvironmentSettings(processVariables, options().keySet());
    }

    /** A key of the settings as the user wrote it. */
    @Override
    public String written(String key) {
        return variables().written(key).orElseGet(() -> inFileOrOption(key));
    }

    private String inFileOrOption(String key) {
        String root = root(key);
        if ((config != null || hosted != null)
                && !root.equals("cookie")
                && !options().containsKey(root)) {
            return key;
        }
        if (isConfiguredByVariables() && !root.equals("cookie")) {
            return EnvironmentSettings.name(root) + key.substring(root.length());
        }
        return super.written(!root.equals("tls") ? key : key.equals("tls.key") ? "tlsKey" : "tlsCertificate");
    }

    /** A container has neither a file nor options, so a missing key is named by the variable that would set it. */
    private boolean isConfiguredByVariables() {
        return options().isEmpty() && keys().stream().anyMatch(variables()::has);
    }

    @Override
    public Map<String, Object> options() {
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
