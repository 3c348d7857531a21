package io.otedama.engine;

import static io.otedama.operation.Operation.LEDGER_CLOSE_RESTORE;

import io.otedama.OpenRestore;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreHistory;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Network;
import io.otedama.coin.BackupGap;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.MarkedCopy;
import io.otedama.health.HealthCode;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Log;
import io.otedama.ledger.HistoryGap;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.RestoreReports;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.Remedies;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an old copy of one coin's ledger from being quietly healthy: opens a restore at the copy's first start, and
 * reports it until the operator closes it. Thread-safe.
 */
final class RestoreWatch {

    private static final Log LOG = Log.of(RestoreWatch.class);

    private final CoinAccounting coin;
    private final RestoreHistory history;
    private final OperatorLedger ledger;
    private volatile Optional<OpenRestore> latest = Optional.empty();

    RestoreWatch(CoinAccounting coin, RestoreHistory history, OperatorLedger ledger) {
        this.coin = coin;
        this.history = history;
        this.ledger = ledger;
    }

    /** Call once the ledger is open, and before the first job of this run. */
    void start(JournalSource journal, long nowMillis) {
        long backupEnd = journal.restoredSequence();
        if (MarkedCopy.awaitsFirstStart(coin.gate()) && coin.gate().ask(Accounting::tracksFunds)) {
            coin.gate().write(FundsRecord.restoreOpened(nowMillis, BackupGap.timeOf(journal, backupEnd)));
        }
        if (coin.reconciliations().stage().hasSheet()
                && backupEnd > 0
                && !BackupGap.hasMinedSince(journal, backupEnd)) {
            EarlyBookings.unreported(coin.gate().journal(), backupEnd, nowMillis)
                    .forEach(coin.gate()::write);
        }
        if (history.openGap().isPresent()) {
            FutureResults.await(refresh(), "the ledger did not respond");
        }
        ComponentHealth issue = health();
        if (issue != null) {
            LOG.warn("{}: {}. {}", coin.coin().chain().rules().ticker(), issue.detail(), issue.remedy());
        }
    }

    List<HistoryGap> gaps() {
        return history.gaps();
    }

    /**
     * Returns null unless a restore is open. A health check must not wait for the ledger, so each call starts the query
     * whose figures the next one shows.
     */
    @Nullable
    ComponentHealth health() {
        return RestoreReports.openGap(history, coin.reconciliations())
                .map(gap -> issue(gap, describe(gap)))
                .orElse(null);
    }

    private String describe(HistoryGap gap) {
        if (coin.reconciliations().stage() == Stage.FURTHER_SHEET) {
            return "income of the period " + gap.describe()
                    + ", or of an earlier restore, has arrived since its sheet was approved";
        }
        if (coin.reconciliations().stage().hasSheet()) {
            return RestoreReports.describe(gap)
                    + (coin.reconciliations().stage() == Stage.FIRST_SHEET
                            ? ". Payouts wait until its sheet is approved"
                            : "");
        }
        String detail = latest.filter(restore -> restore.toMillis() == gap.toMillis())
                .map(restore -> RestoreReports.describe(restore, coin.coin().chain()))
                .orElseGet(() -> RestoreReports.describe(gap));
        var unused = refresh();
        return detail;
    }

    private @Nullable ComponentHealth issue(HistoryGap gap, String detail) {
        boolean awaitsSheet = coin.reconciliations().stage().hasSheet();
        Network chain = coin.coin().chain();
        return coin.coin()
                .labelled(ComponentHealth.degraded("restore", detail)
                        .with("fromMillis", gap.fromMillis())
                        .with("toMillis", gap.toMillis())
                        .with(Obstacle.AWAITS_SHEET, awaitsSheet)
                        .dueTo(
                                HealthCode.RESTORE_OPEN,
                                awaitsSheet ? Remedies.reconcile(chain) : deprecatedRemedy(chain)));
    }

    private static String deprecatedRemedy(Network chain) {
        return "Finish the steps of the restore, then run "
                + LEDGER_CLOSE_RESTORE.command().coin(chain) + ".";
    }

    private CompletableFuture<?> refresh() {
        return ledger.openRestore().thenAccept(restore -> latest = restore);
    }
}
