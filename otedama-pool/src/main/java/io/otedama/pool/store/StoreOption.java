package io.otedama.pool.store;

import io.otedama.pool.settings.PoolLocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whose query store a command is about: that of the pool's settings, unless it is in the data directory. */
public final class StoreOption {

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
    public CoinStore in(PoolLocation pool) {
        return CoinStore.ofPool(pool.data(), pool.store(store));
    }
}
