package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;
import io.otedama.funds.FundsReading;
import io.otedama.funds.Outflows;
import io.otedama.internal.Plurals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the coins are there: that the wallet holds what the ledger says, receives each reward, and has no reward
 * of this pool which reaches no miner. Not thread-safe.
 *
 * <p>Ledger and wallet learn of a block at slightly different moments, so a difference counts only if two consecutive
 * readings show it. While the wallet cannot be read, the last findings are kept, and after some minutes that is a finding too.
 */
final class FundsCheck {
    /** How long an evaluation waits for the wallet. A slower reading is used by a later one. */
    private static final long WAIT_MS = 2_000;

    /** This many evaluations in a row, a minute apart, outlast the restart of a daemon. */
    private static final int MAX_UNVERIFIED = 5;

    private final CheckedCoin coin;
    private final FundsGap gap;
    private int unverifiedChecks;
    private boolean hasNewProblem;
    private @Nullable CompletableFuture<FundsReading> pending;
    private @Nullable CompletableFuture<FundsReading> pendingRecheck;
    private @Nullable FundsReading previous;
    private List<Finding> findings = List.of();

    FundsCheck(CheckedCoin coin) {
        this.coin = coin;
        this.gap = new FundsGap(coin);
    }

    CheckResult evaluate() {
        pendingRecheck = null;
        Supplier<CompletableFuture<FundsReading>> audit = coin.fundsAudit();
        Optional<Problem> before = firstProblem();
        String summary = audit == null ? "not verified, because the pool has no wallet" : read(audit);
        hasNewProblem = !findings.isEmpty() && !firstProblem().equals(before);
        List<Finding> all = new ArrayList<>(findings);
        if (unverifiedChecks >= MAX_UNVERIFIED) {
            long atStake = previous == null ? 0 : previous.liabilities().balances();
            all.add(new Finding(
                    Problem.FUNDS_UNVERIFIED,
                    "in the last " + unverifiedChecks + " checks, " + summary,
                    atStake,
                    Map.of(),
                    true));
        }
        // Only the first finding degrades health, so that the most urgent one gives the code, whatever the amounts.
        for (int i = 1; i < all.size(); i++) {
            Finding later = all.get(i);
            all.set(i, new Finding(later.problem(), later.detail(), later.atStake(), later.accounts(), false));
        }
        return new CheckResult(Check.FUNDS, coin, summary, all);
    }

    /** Updates the findings, and returns the summary. */
    private String read(Supplier<CompletableFuture<FundsReading>> audit) {
        long waitMs = pending == null ? WAIT_MS : 0;
        CompletableFuture<FundsReading> request = pending == null ? audit.get() : pending;
        pending = null;
        unverifiedChecks++;
        try {
            FundsReading reading = request.get(waitMs, TimeUnit.MILLISECONDS);
            return accept(reading);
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

    /** Takes the findings from this reading, and returns its summary. */
    private String accept(FundsReading reading) {
        findings = judge(reading);
        long coldStorage = coin.policy().coldStorage();
        long surplus = previous == null ? 0 : Math.min(previous.surplus(coldStorage), reading.surplus(coldStorage));
        previous = reading;
        if (!reading.scan().hasFailed()) {
            unverifiedChecks = 0;
        }
        return (surplus == 0 ? "" : "the pool has " + coin.format(surplus) + " more than the ledger accounts for; ")
                + summarize(reading)
                + OutflowReport.summary(coin, reading.outflows());
    }

    /**
     * Reads the wallet between two evaluations, and returns a result only if every finding has ended. Readings that are seconds apart
     * are no evidence for a new one.
     */
    Optional<CheckResult> recheck() {
        Supplier<CompletableFuture<FundsReading>> audit = coin.fundsAudit();
        if (audit == null || findings.isEmpty() || pending != null) {
            return Optional.empty();
        }
        CompletableFuture<FundsReading> request = pendingRecheck == null ? audit.get() : pendingRecheck;
        pendingRecheck = null;
        try {
            FundsReading reading = request.get(WAIT_MS, TimeUnit.MILLISECONDS);
            if (isInOrder(reading)) {
                return Optional.of(new CheckResult(Check.FUNDS, coin, accept(reading), List.of()));
            }
        } catch (TimeoutException e) {
            pendingRecheck = request;
        } catch (ExecutionException e) {
            // The next evaluation counts a wallet that cannot be read.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private boolean isInOrder(FundsReading reading) {
        return gap.isClosedIn(reading)
                && !reading.scan().hasFailed()
                && reading.outflows().unexplained().isEmpty()
                && reading.missing().isEmpty()
                && reading.unassigned().isEmpty()
                && reading.unbooked().isEmpty();
    }

    /** Returns whether the last evaluation has changed the most urgent problem. */
    boolean hasNewProblem() {
        return hasNewProblem;
    }

    private Optional<Problem> firstProblem() {
        return findings.stream().findFirst().map(Finding::problem);
    }

    /** Returns the findings, the most urgent first. */
    private List<Finding> judge(FundsReading reading) {
        List<Finding> found = new ArrayList<>();
        gap.judge(reading).ifPresent(found::add);
        Map<Hash256, Long> missing = seenTwice(reading, FundsReading::missing);
        if (!missing.isEmpty()) {
            found.add(ofRewards(Problem.REWARDS_MISSING, missing, "in the chain has not reached the wallet"));
        }
        if (!reading.unassigned().isEmpty()) {
            found.add(ofRewards(
                    Problem.REWARDS_UNASSIGNED,
                    reading.unassigned(),
                    "that the ledger lacks waits in pool:unassigned"));
        }
        Map<Hash256, Long> unbooked = seenTwice(reading, FundsReading::unbooked);
        if (!unbooked.isEmpty()) {
            found.add(ofRewards(Problem.REWARDS_UNBOOKED, unbooked, "that the ledger lacks is not booked yet"));
        }
        // An outflow that leaves the miners covered is the least urgent.
        found.sort(Comparator.comparing(finding -> finding.problem() == Problem.OUTFLOW_UNBOOKED));
        Outflows outflows = reading.outflows();
        if (reading.isReconciled() && !outflows.unexplained().isEmpty()) {
            // The transactions take the place of the gap, so that only one command books them.
            boolean hasGap = found.removeIf(finding -> finding.problem() == Problem.OUTFLOW_UNBOOKED);
            if (hasGap || outflows.isOverdue()) {
                found.add(OutflowReport.finding(coin, outflows));
            }
        }
        return found;
    }

    private Map<Hash256, Long> seenTwice(FundsReading reading, Function<FundsReading, Map<Hash256, Long>> rewards) {
        Map<Hash256, Long> both = new HashMap<>(rewards.apply(reading));
        both.keySet()
                .retainAll(
                        previous == null ? List.of() : rewards.apply(previous).keySet());
        return both;
    }

    private Finding ofRewards(Problem problem, Map<Hash256, Long> rewards, String state) {
        String blocks = rewards.keySet().stream()
                .map(Hash256::toString)
                .sorted()
                .limit(Finding.MAX_NAMED)
                .collect(Collectors.joining(", "));
        long total = Finding.total(rewards);
        String detail = coin.format(total) + " from " + Plurals.count(rewards.size(), "block") + " " + state + ": "
                + blocks + (rewards.size() > Finding.MAX_NAMED ? " and more" : "");
        return new Finding(problem, detail, total, Map.of(), true);
    }

    private String summarize(FundsReading reading) {
        String rewards = reading.scan().obstacle().isEmpty()
                ? ""
                : "; its rewards are not compared with the ledger: "
                        + reading.scan().obstacle();
        if (!reading.isReconciled()) {
            return "not verified until the payments that the restored backup lacks are booked" + rewards;
        }
        if (reading.isBetweenWallets()) {
            return "not verified while payouts are paused and rewards go to an external address" + rewards;
        }
        Optional<Finding> unconfirmed = gap.latest();
        if (unconfirmed.isPresent()) {
            return "to be confirmed by the next check: " + unconfirmed.get().detail() + rewards;
        }
        if (coin.policy().externalAddress()) {
            rewards += "; rewards go to an external address, so they and the pool's fees are unverified";
        }
        long uncovered = reading.liabilities().uncoveredBy(reading.funds());
        long lacking = uncovered - coin.policy().coldStorage();
        if (lacking > 0) {
            return "the wallet covers the balances except for " + coin.format(lacking)
                    + ", which stays owed while the pool's own accounts are overdrawn by "
                    + coin.format(reading.liabilities().overdraft()) + rewards;
        }
        return uncovered > 0
                ? "the wallet covers the balances and the reserve except for " + coin.format(uncovered)
                        + ", which is declared as cold storage and is unverified" + rewards
                : "the wallet covers the balances and the reserve" + rewards;
    }
}
