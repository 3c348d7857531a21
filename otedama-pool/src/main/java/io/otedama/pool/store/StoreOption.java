package io.otedama.pool.store;

import io.otedama.pool.settings.PoolLocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options that select the query store: {@code --store}, else the {@code store} key of {@code
 * --config}, else the file in the data directory.
 */
public final class StoreOption {

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "PostgreSQL URL of the query store. Default: store in --config, else store.db in --data.")
    private @Nullable String store;

    /**
     * Returns the store of the pool's primary coin.
     *
     * @throws io.otedama.error.ConfigurationException if the configured value is not a valid store URL
     */
    public CoinStore resolve(PoolLocation pool) {
        return CoinStore.ofPool(pool.data(), pool.store(store));
    }
}
