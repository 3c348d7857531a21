package io.otedama.operator;

import static io.otedama.operation.Operation.ACCOUNT_RESUME;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.LEDGER_SHARE;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;

import io.otedama.OpenRestore;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Reconciliations;
import io.otedama.accounting.RecoveredRewards;
import io.otedama.accounting.RecoveredRewards.Reward;
import io.otedama.accounting.RestoreHistory;
import io.otedama.accounting.RestoreHistory.Booked;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.Plurals;
import io.otedama.ledger.HistoryGap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the state of an open restore, for health, the Operator page and {@link CloseRestoreAction}. */
public final class RestoreReports {

    private RestoreReports() {}

    /** Runs on the ledger's thread, and makes no wallet call. */
    static Optional<OpenRestore> read(CoinLedger ledger, Accounting accounting) {
        return openGap(accounting.restores(), accounting.reconciliations()).map(gap -> {
            Booked booked = accounting.restores().booked();
            Map<Hash256, Long> rewards = unsharedRewards(ledger, accounting.recoveredRewards());
            return new OpenRestore(
                    gap.fromMillis(),
                    gap.toMillis(),
                    booked.payments(),
                    booked.paid(),
                    booked.excess(),
                    rewards.size(),
                    rewards.values().stream().reduce(0L, Math::addExact),
                    steps(ledger, accounting, !rewards.isEmpty()));
        });
    }

    /** Returns the period of a restore that is not closed, or that late income has opened again. Thread-safe. */
    public static Optional<HistoryGap> openGap(RestoreHistory history, Reconciliations reconciliations) {
        List<HistoryGap> gaps = history.gaps();
        return reconciliations.stage() == Stage.FURTHER_SHEET
                ? Optional.of(gaps.get(gaps.size() - 1))
                : history.openGap();
    }

    private static Map<Hash256, Long> unsharedRewards(CoinLedger ledger, RecoveredRewards recovered) {
        FundsAudit audit = ledger.fundsAudit();
        Map<Hash256, Long> rewards = new HashMap<>(audit == null ? Map.of() : audit.unbookedRewards());
        rewards.keySet().removeIf(recovered::isKnown);
        recovered.list().stream()
                .filter(Reward::isUnassigned)
                .forEach(reward -> rewards.put(reward.block(), reward.amount()));
        return rewards;
    }

    private static List<String> steps(CoinLedger ledger, Accounting accounting, boolean hasRewards) {
        if (accounting.reconciliations().stage().hasSheet()) {
            return List.of("Run " + LEDGER_RECONCILE.command().coin(ledger.chain()) + ", and approve its sheet");
        }
        List<String> steps = new ArrayList<>();
        if (ledger.payouts() != null && accounting.restore().isUnreconciled()) {
            steps.add("Run " + PAYOUT_IGNORE.command().coin(ledger.chain())
                    + " for each of your own withdrawals since the backup and"
                    + " each transfer to the pool's own wallet, then "
                    + PAYOUT_BOOK.command("all").coin(ledger.chain()));
        }
        if (accounting.awaitsCoinbaseCheck()) {
            steps.add("Wait until the pool has checked the chain for coinbases that paid miners");
        }
        if (hasRewards) {
            steps.add("Share the lost rewards with " + LEDGER_SHARE.command().coin(ledger.chain()) + ", once "
                    + LEDGER_REWARDS.command().coin(ledger.chain()) + " lists them");
        }
        if (!accounting.regions().unreviewedServers().isEmpty()) {
            steps.add("Run " + REGIONS_ACCEPT_LOSS.command() + " for each regional server once it has caught up");
        }
        steps.add("Repeat the ledger entries, manual payments and account changes that you made in that period");
        if (accounting.transfers().isSuspended(accounting.restoreStatus())) {
            steps.add("Run " + ACCOUNT_RESUME.command());
        }
        return steps;
    }

    /** Returns the whole state as sentences, without a final period. */
    public static String describe(OpenRestore restore, Network chain) {
        CoinText coins = new CoinText(chain);
        return describe(new HistoryGap(restore.fromMillis(), restore.toMillis())) + ". Booked so far: "
                + Plurals.count(restore.payments(), "lost payment") + " of " + coins.of(restore.booked())
                + ", with an excess of "
                + coins.of(restore.excess()) + " over the restored balances. Still to be shared: "
                + Plurals.count(restore.rewards(), "lost reward") + " of " + coins.of(restore.rewardAmount())
                + ". Remaining steps: "
                + String.join(". ", restore.steps());
    }

    /** Returns the first of those sentences. */
    public static String describe(HistoryGap gap) {
        return "the ledger is an old copy, and lacks the period " + gap.describe();
    }
}
