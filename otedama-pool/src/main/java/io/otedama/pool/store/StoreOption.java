package io.otedama.pool.store;

import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.settings.StoreServer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whose query store a command is about: that of the pool's settings, unless it is in the data directory. */
public final class StoreOption {
    private static final String STORE = "store";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The pool's settings, of which store counts here.")
    private @Nullable Path config;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "The PostgreSQL database that has the query store. Default: as in --config, else store.db in"
                    + " --data.")
    private @Nullable String store;

    /**
     * The store of the pool's own coin.
     *
     * @throws io.otedama.error.ConfigurationException when what is written there is no address
     */
    public CoinStore in(Path data) {
        Map<String, Object> document = YamlFile.document(config);
        if (store != null) {
            document.put(STORE, store);
        }
        Set<String> options = store == null ? Set.of() : Set.of(STORE);
        Section root = EnvironmentSettings.section(
                "", document, System.getenv(), options, key -> store == null ? key : "--" + key);
        StoreServer server = StoreServer.read(root);
        root.problems().throwIfAny();
        return CoinStore.ofPool(data, server);
    }
}
