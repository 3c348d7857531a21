package io.otedama;

import io.otedama.chain.Network;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warnings about a pool that can start but is probably not configured as intended. */
final class SetupWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(Pool.class);

    private SetupWarnings() {}

    static void log(PoolSetup setup, Network chain) {
        volatileLedger(setup).ifPresent(remark -> LOG.warn("{}", remark.detail()));
        setup.upstreams.warnings().forEach(warning -> LOG.warn("{}", warning));
        setup.config
                .warnings(chain, setup.merged.stream().map(MergedCoin::config).toList())
                .forEach(warning -> LOG.warn("{}", warning));
    }

    /**
     * Returns a health remark if the pool records debts to miners in a journal that does not survive a restart. The
     * component is up, because tests and demos run like this on purpose.
     */
    static Optional<ComponentHealth> volatileLedger(PoolSetup setup) {
        if (setup.config.payout() == null || !(setup.journal instanceof InMemoryJournal)) {
            return Optional.empty();
        }
        return Optional.of(
                ComponentHealth.up(
                        "durability",
                        "A payout scheme is set, but the journal is in memory: unpaid balances are lost when the pool stops."
                                + " Set data, or in Java give PoolBuilder.journal a FileJournal; dataDirectory alone is not enough"));
    }
}
