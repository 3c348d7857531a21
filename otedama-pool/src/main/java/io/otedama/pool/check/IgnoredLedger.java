package io.otedama.pool.check;

import io.otedama.OfflineLedger;
import io.otedama.chain.Address;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.operation.Reload;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds a ledger that the pool no longer opens. Only a pool with {@code payout} has a default data directory, so
 * removing that key also drops the ledger, with whatever miners are owed in it.
 */
public final class IgnoredLedger {
    private static final String REMEDY =
            "Set payout again and " + Reload.advice() + ". To end payouts on purpose, set payout"
                    + " to none. If that ledger is another pool's, set data to a new directory";

    private static final Log LOG = Log.of(IgnoredLedger.class);

    private IgnoredLedger() {}

    static void addHint(PoolSettings settings, Problems hints) {
        if (ignoresDefaultLedger(settings)) {
            hints.add(
                    "payout",
                    "is missing, so the pool keeps every block reward and ignores the ledger in "
                            + DataDirectory.DEFAULT_PATH.toAbsolutePath(),
                    REMEDY);
        }
    }

    /**
     * Returns a health issue if miners have unpaid work or balances in such a ledger. Replays the ledger from its
     * newest snapshot.
     */
    public static Optional<ComponentHealth> health(PoolSettings settings) {
        if (!ignoresDefaultLedger(settings) || !hasAbandonedClaims(DataDirectory.DEFAULT_PATH, settings.address())) {
            return Optional.empty();
        }
        return Optional.of(ComponentHealth.degraded(
                        "payout scheme",
                        "no payout scheme is set, so the pool keeps every block reward and ignores the ledger in "
                                + DataDirectory.DEFAULT_PATH.toAbsolutePath()
                                + ", where miners have unpaid work or balances")
                .dueTo(HealthCode.LEDGER_IGNORED, REMEDY + "."));
    }

    private static boolean ignoresDefaultLedger(PoolSettings settings) {
        return settings.data() == null && EarlierDataCheck.hasLedger(DataDirectory.DEFAULT_PATH);
    }

    /**
     * Returns whether this pool's miners may have unpaid work or balances in the ledger. A ledger that is in use, or of
     * another chain, belongs to another pool.
     *
     * @param address this pool's address, which identifies its chain before any node has responded
     */
    static boolean hasAbandonedClaims(Path data, @Nullable String address) {
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            if (journal.isLive()) {
                return false;
            }
            LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
            OfflineLedger ledger = OfflineLedger.latest(journal, snapshots, sequence -> {}, note -> {});
            boolean mayBeOwn = address == null
                    || ledger.network()
                            .map(chain -> Address.isValid(address, chain))
                            .orElse(true);
            return mayBeOwn && (hasUnpaidBalance(ledger) || OfflineLedger.hasUnpaidWork(journal, snapshots));
        } catch (PoolException | IllegalArgumentException | IllegalStateException e) {
            LOG.debug("Cannot read the ledger in {}: {}", data, e.toString());
            return true;
        }
    }

    private static boolean hasUnpaidBalance(OfflineLedger ledger) {
        return ledger.balances().stream()
                .anyMatch(balance -> balance.miner() && (balance.immature() > 0 || balance.payable() > 0));
    }
}
