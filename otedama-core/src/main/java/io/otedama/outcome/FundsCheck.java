package io.otedama.outcome;

import io.otedama.chain.Hash256;
import io.otedama.funds.FundsReading;
import io.otedama.funds.Liabilities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the coins are there: that the wallet covers the miners' balances and the reserve, and that it has no reward
 * of this pool which reaches no miner. Not thread-safe.
 *
 * <p>Ledger and wallet learn of a block at slightly different moments, so a difference counts only if two consecutive
 * readings show it. While the wallet cannot be read, the last findings are kept.
 */
final class FundsCheck {
    /** How long an evaluation waits for the wallet. A slower reading is used by a later one. */
    private static final long WAIT_MS = 2_000;

    private final CheckedCoin coin;
    private @Nullable CompletableFuture<FundsReading> pending;
    private @Nullable FundsReading previous;
    private List<Finding> findings = List.of();

    FundsCheck(CheckedCoin coin) {
        this.coin = coin;
    }

    CheckResult evaluate() {
        Supplier<CompletableFuture<FundsReading>> audit = coin.fundsAudit();
        String summary = audit == null ? "not verified, because the pool has no wallet" : read(audit);
        return new CheckResult(Check.FUNDS, coin, summary, findings);
    }

    /** Updates the findings, and returns the summary. */
    private String read(Supplier<CompletableFuture<FundsReading>> audit) {
        long waitMs = pending == null ? WAIT_MS : 0;
        CompletableFuture<FundsReading> request = pending == null ? audit.get() : pending;
        pending = null;
        try {
            FundsReading reading = request.get(waitMs, TimeUnit.MILLISECONDS);
            findings = judge(reading);
            previous = reading;
            return summarize(reading);
        } catch (TimeoutException e) {
            pending = request;
            return "not verified, because the wallet is busy";
        } catch (ExecutionException e) {
            return "not verified: " + (e.getCause() == null ? e : e.getCause()).getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "not verified, because the pool is stopping";
        }
    }

    /** Only the first finding degrades health, so that the most urgent one gives the code, whatever the amounts. */
    private List<Finding> judge(FundsReading reading) {
        List<Finding> found = new ArrayList<>();
        Optional<Finding> reported = findings.stream()
                .filter(finding -> finding.problem() == Problem.SHORTFALL)
                .findFirst();
        if (reported.isPresent() && isHiddenByEarlyRewards(reading)) {
            found.add(reported.get());
        } else if (shortfall(reading) > 0 && (reported.isPresent() || (previous != null && shortfall(previous) > 0))) {
            found.add(new Finding(Problem.SHORTFALL, describeShortfall(reading), shortfall(reading), Map.of(), true));
        }
        if (!reading.unassigned().isEmpty()) {
            found.add(ofRewards(
                    Problem.REWARDS_UNASSIGNED, reading.unassigned(), "waits in pool:unassigned", found.isEmpty()));
        }
        Map<Hash256, Long> unbooked = new HashMap<>(reading.unbooked());
        unbooked.keySet()
                .retainAll(previous == null ? List.of() : previous.unbooked().keySet());
        if (!unbooked.isEmpty()) {
            found.add(ofRewards(Problem.REWARDS_UNBOOKED, unbooked, "is not booked yet", found.isEmpty()));
        }
        return found;
    }

    /** Such rewards are about to become balances, so they must not end a shortfall that would then return. */
    private boolean isHiddenByEarlyRewards(FundsReading reading) {
        return shortfall(reading) == 0
                && shortfall(reading, reading.funds() - reading.liabilities().early()) > 0;
    }

    private long shortfall(FundsReading reading) {
        return shortfall(reading, reading.funds());
    }

    /** A restored ledger still owes what the wallet has paid, until those payments are booked. */
    private long shortfall(FundsReading reading, long funds) {
        return reading.isReconciled()
                ? Math.max(
                        0,
                        reading.liabilities().uncoveredBy(funds) - coin.policy().coldStorage())
                : 0;
    }

    private static long uncovered(FundsReading reading) {
        return reading.liabilities().uncoveredBy(reading.funds());
    }

    private String describeShortfall(FundsReading reading) {
        Liabilities owed = reading.liabilities();
        long cold = coin.policy().coldStorage();
        long overdraft = owed.balances() - owed.total();
        return "the wallet lacks " + coin.format(shortfall(reading)) + ": it holds " + coin.format(reading.funds())
                + (cold > 0 ? ", and " + coin.format(cold) + " is declared as cold storage" : "")
                + ", but miners are owed " + coin.format(owed.balances())
                + (owed.reserve() > 0 ? " and the reserve is " + coin.format(owed.reserve()) : "")
                + (overdraft >= shortfall(reading)
                        ? "; the pool's own accounts are overdrawn by " + coin.format(overdraft)
                        : "");
    }

    private Finding ofRewards(Problem problem, Map<Hash256, Long> rewards, String state, boolean degrades) {
        String blocks = rewards.keySet().stream()
                .map(Hash256::toString)
                .sorted()
                .limit(Finding.MAX_NAMED)
                .collect(Collectors.joining(", "));
        long total = Finding.total(rewards);
        String detail = coin.format(total) + " from " + rewards.size() + " block(s) that the ledger lacks " + state
                + ": " + blocks + (rewards.size() > Finding.MAX_NAMED ? " and more" : "");
        return new Finding(problem, detail, total, Map.of(), degrades);
    }

    private String summarize(FundsReading reading) {
        String rewards = reading.scanFailure().isEmpty()
                ? ""
                : "; its rewards are not compared with the ledger: " + reading.scanFailure();
        if (!reading.isReconciled()) {
            return "not verified until the payments that the restored backup lacks are booked" + rewards;
        }
        if (shortfall(reading) > 0) {
            return "to be confirmed by the next check: " + describeShortfall(reading) + rewards;
        }
        return uncovered(reading) > 0
                ? "the wallet covers the balances and the reserve except for " + coin.format(uncovered(reading))
                        + ", which is declared as cold storage and is unverified" + rewards
                : "the wallet covers the balances and the reserve" + rewards;
    }
}
