package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.upstream.WorkSources;
import java.util.List;

/** Warnings about a pool that can start but is probably not configured as intended. */
final class SetupWarnings {
    private static final Log LOG = Log.of(SetupWarnings.class);

    private SetupWarnings() {}

    static void log(PoolConfig config, WorkSources upstreams, List<MergedCoin> merged, Network chain) {
        upstreams.warnings().forEach(warning -> LOG.warn("{}", warning));
        config.warnings(chain, merged.stream().map(MergedCoins::config).toList())
                .forEach(warning -> LOG.warn("{}", warning));
    }
}
