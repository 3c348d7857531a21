package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareJournal;
import io.otedama.upstream.WorkSources;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warnings about a pool that can start but is probably not configured as intended. */
final class SetupWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SetupWarnings.class);

    private SetupWarnings() {}

    static void log(
            PoolConfig config, ShareJournal journal, WorkSources upstreams, List<MergedCoin> merged, Network chain) {
        volatileLedger(config, journal).ifPresent(remark -> LOG.warn("{}", remark.detail()));
        upstreams.warnings().forEach(warning -> LOG.warn("{}", warning));
        config.warnings(chain, merged.stream().map(MergedCoins::config).toList())
                .forEach(warning -> LOG.warn("{}", warning));
    }

    /**
     * Returns a health remark if the pool records debts to miners in a journal that does not survive a restart. The
     * component is up, because tests and demos run like this on purpose.
     */
    static Optional<ComponentHealth> volatileLedger(PoolConfig config, ShareJournal journal) {
        if (config.payout() == null || !(journal instanceof InMemoryJournal)) {
            return Optional.empty();
        }
        return Optional.of(
                ComponentHealth.up(
                        "durability",
                        "A payout scheme is set, but the journal is in memory: unpaid balances are lost when the pool stops."
                                + " Set data, or in Java give PoolBuilder.journal a FileJournal; dataDirectory alone is not enough"));
    }
}
