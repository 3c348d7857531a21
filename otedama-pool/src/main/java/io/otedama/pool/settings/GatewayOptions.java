package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a gateway without a pool is told, by the same keys as the pool. */
public final class GatewayOptions {
    private static final String STORE = "store";
    private static final String HTTP = "http";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Settings in YAML: store, http, httpAccess, httpTls, httpOrigins, httpProxies and tls, as in"
                    + " pool.yaml.")
    private @Nullable Path config;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "The PostgreSQL database of the pool, with a user that may only read.")
    private @Nullable String store;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description =
                    "Where people find it. Default " + HttpPort.DEFAULT_LISTEN + ", or a free port when it is busy.")
    private @Nullable String http;

    /** Where it listens, and what it shows there. */
    public record Settings(StoreServer store, HttpPort http) {}

    /**
     * @throws ConfigurationException with every mistake
     */
    public Settings load() {
        Map<String, Object> document = YamlFile.document(config);
        FileWarnings.ofSecrets(config, document);
        if (store != null) {
            document.put(STORE, store);
        }
        if (http != null) {
            document.put(HTTP, http);
        }
        Section root = EnvironmentSettings.section("", document, System.getenv(), document.keySet(), this::written);
        root.require(STORE, "Name the PostgreSQL database that the pool's store names");
        StoreServer server = StoreServer.read(root);
        HttpPort port = HttpPort.read(root, PortSettings.readTls(root));
        if (port == null && root.isOff(HTTP)) {
            root.wrong(HTTP, "is off", "Say where people find the gateway");
        }
        if (port != null && port.dashboard().describesThePool()) {
            root.wrong(
                    DashboardSettings.KEY,
                    "can only set the logo on a separate gateway",
                    "Move its other keys into the pool's settings");
        }
        if (port != null && !port.links().isEmpty()) {
            root.wrong(HttpPort.LINKS, "are the pool's to name", "Move them into the pool's settings");
        }
        root.end();
        root.problems().throwIfAny();
        return new Settings(Objects.requireNonNull(server), Objects.requireNonNull(port));
    }

    /** A key as the user wrote it. */
    private String written(String key) {
        boolean option = key.equals(STORE) ? store != null : key.equals(HTTP) && http != null;
        return option || config == null ? "--" + key : key;
    }
}
