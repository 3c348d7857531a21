package io.otedama.engine;

import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ComponentHealth;
import java.util.Optional;

/** The health of a pool that records balances or customer accounts in a journal that does not survive a restart. */
final class VolatileLedger {
    private static final Log LOG = Log.of(VolatileLedger.class);
    private static final String NAME = "durability";
    private static final String DETAIL =
            "The journal is in memory: unpaid balances and customer accounts are lost when the pool stops";
    private static final String REMEDY = "Pay the balances or note them down. Then restart with data set to a new"
            + " directory, or give Pool.builder() a FileJournal and empty stores; dataDirectory does not keep the ledger.";

    private VolatileLedger() {}

    static void report(PoolSetup setup, Network chain, PoolHealthCheck checks) {
        health(setup, chain).ifPresent(warning -> {
            LOG.warn("{}. {}", DETAIL, REMEDY);
            checks.add(() -> warning);
        });
    }

    /** Returns empty if the ledger is kept, or has nothing to keep. */
    static Optional<ComponentHealth> health(PoolSetup setup, Network chain) {
        PayoutTerms terms = setup.config.payout();
        boolean hasCustomers = setup.config.accounts().logins().acceptsNames();
        if (setup.journal.isPersistent() || (terms == null && !hasCustomers)) {
            return Optional.empty();
        }
        boolean hasBalances = terms != null && (!terms.paysFinderInCoinbase() || !setup.merged.isEmpty());
        if ((hasBalances || hasCustomers) && !isThrowaway(setup, chain)) {
            return Optional.of(ComponentHealth.degraded(NAME, DETAIL).dueTo(HealthCode.LEDGER_NOT_PERSISTENT, REMEDY));
        }
        return Optional.of(ComponentHealth.up(NAME, DETAIL + ". Set data, or give Pool.builder() a FileJournal"));
    }

    /** Tests and demos keep nothing on purpose. Whoever names a place for the pool's data expects it to be kept. */
    private static boolean isThrowaway(PoolSetup setup, Network chain) {
        boolean reliesOnStore = !setup.isJournalChosen && (setup.ledgerStore != null || setup.store != null);
        return chain.test() && setup.dataDirectory == null && !reliesOnStore;
    }
}
