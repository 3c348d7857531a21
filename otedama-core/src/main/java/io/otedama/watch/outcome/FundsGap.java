package io.otedama.watch.outcome;

import static io.otedama.operation.Operation.LEDGER_WITHDRAW;

import io.otedama.accounting.OpenBooking;
import io.otedama.funds.FundsReading;
import io.otedama.funds.Liabilities;
import io.otedama.operation.PrintedCommand;
import io.otedama.payment.PaymentPlanner;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a wallet holds less than its ledger says, and why. Not thread-safe.
 *
 * <p>In a pool without fee income, transaction fees overdraw {@code pool:fee}. That is no issue up to half of the
 * minimum payout, or a tenth of the chain's default fee limit if that is lower. Missing fees are not reported while a
 * lost block, a lost upstream payment or a conflicted payment awaits the operator's decision.
 */
final class FundsGap {
    private final CheckedCoin coin;
    private @Nullable Finding candidate;
    private @Nullable Finding reported;

    FundsGap(CheckedCoin coin) {
        this.coin = coin;
    }

    /** Returns the gap, once two consecutive readings have shown one. */
    Optional<Finding> judge(FundsReading reading) {
        Finding found = find(reading, reading.funds());
        // Early rewards are about to become balances, so they must not end a gap that would then return.
        Finding withoutEarly =
                find(reading, reading.funds() - reading.liabilities().early());
        boolean isHidden = isSameProblem(reported, withoutEarly) && !isSameProblem(reported, found);
        if (!isHidden && (found == null || isSameProblem(candidate, found) || isSameProblem(reported, found))) {
            reported = found == null ? null : withBooking(found, reading);
        }
        candidate = found;
        return Optional.ofNullable(reported);
    }

    /** Returns whether this reading would end any gap. */
    boolean isClosedIn(FundsReading reading) {
        return find(reading, reading.funds() - reading.liabilities().early()) == null;
    }

    /** Returns the gap in the latest reading, whether or not it is reported yet. */
    Optional<Finding> latest() {
        return Optional.ofNullable(candidate);
    }

    private static boolean isSameProblem(@Nullable Finding one, @Nullable Finding other) {
        return one != null && other != null && one.problem() == other.problem();
    }

    private @Nullable Finding find(FundsReading reading, long funds) {
        // A restored ledger still owes what the wallet has paid, until those payments are booked.
        if (!reading.isReconciled() || reading.isBetweenWallets()) {
            return null;
        }
        long cold = coin.policy().coldStorage();
        long shortfall = reading.liabilities().uncoveredBy(funds) - cold;
        if (shortfall > smallOverdraft(reading.liabilities())) {
            return finding(Problem.SHORTFALL, shortfall, reading, describeDebts(reading.liabilities(), shortfall));
        }
        // A transaction that holds payouts may have paid miners, so it must not be booked as an outflow.
        long outflow = reading.liabilities().missingFrom(funds) - cold - reading.held();
        // The fees of rewards that go to an external address need never reach the wallet.
        return outflow > 0 && !coin.policy().externalAddress() && !reading.hasOtherCause()
                ? finding(Problem.OUTFLOW_UNBOOKED, outflow, reading, describeBookings(reading))
                : null;
    }

    /** Returns what the wallet may lack because the ledger explains it, and it delays no payout. */
    private long smallOverdraft(Liabilities owed) {
        return Math.min(owed.overdraft(), PaymentPlanner.maxSmallOverdraft(coin.policy(), coin.chain()));
    }

    private Finding finding(Problem problem, long gap, FundsReading reading, String expectation) {
        long cold = coin.policy().coldStorage();
        String detail = "the wallet lacks " + coin.format(gap)
                + (reading.unspendable().isEmpty() ? ": it holds " : " in spendable coins: the pool can spend ")
                + coin.format(reading.funds())
                + (cold > 0 ? ", and " + coin.format(cold) + " is declared as cold storage" : "")
                + ", but " + expectation
                + reading.unspendable().entrySet().stream()
                        .map(coins -> "; " + coin.format(coins.getValue()) + " is " + coins.getKey())
                        .collect(Collectors.joining())
                + reading.orphaned().entrySet().stream()
                        .map(reward -> "; a reorganisation has removed block " + reward.getKey()
                                + ", whose recovered reward of " + coin.format(reward.getValue())
                                + " was already credited")
                        .sorted()
                        .limit(Finding.MAX_NAMED)
                        .collect(Collectors.joining());
        Problem found = Finding.total(reading.unspendable()) >= gap ? Problem.UNSPENDABLE : problem;
        return new Finding(found, detail, gap, Map.of(), true);
    }

    /**
     * Adds the command that books an outflow. Its reference changes only when a withdrawal is booked, so at most one of the
     * commands that were printed until then takes effect.
     */
    private Finding withBooking(Finding gap, FundsReading reading) {
        Liabilities owed = reading.liabilities();
        // Only the operator knows how much of an outflow was settled coins. A suspected payment has its own commands.
        if (gap.problem() != Problem.OUTFLOW_UNBOOKED
                || owed.settled() != 0
                || reading.outflows().suspectedPayment().isPresent()) {
            return gap;
        }
        PrintedCommand booking = LEDGER_WITHDRAW
                .command()
                .with("--amount", gap.atStake())
                .with("--reason", "outflow")
                .with("--reference", OpenBooking.gapReference(owed.withdrawn()))
                .coin(coin.chain());
        return new Finding(gap.problem(), gap.detail() + ". To book it: " + booking, gap.atStake(), Map.of(), true);
    }

    private String describeDebts(Liabilities owed, long shortfall) {
        long overdraft = owed.overdraft();
        return "miners are owed " + coin.format(owed.balances())
                + (owed.reserve() > 0 ? " and the reserve is " + coin.format(owed.reserve()) : "")
                + (overdraft >= shortfall
                        ? "; the pool's own accounts are overdrawn by " + coin.format(overdraft)
                        : "");
    }

    private String describeBookings(FundsReading reading) {
        Liabilities owed = reading.liabilities();
        return "the ledger has " + coin.format(owed.balances()) + " for miners"
                + (owed.settled() > 0 ? ", " + coin.format(owed.settled()) + " in pool:settled" : "")
                + " and " + coin.format(owed.total() - owed.balances()) + " in the pool's own accounts"
                + (reading.held() > 0
                        ? "; another " + coin.format(reading.held()) + " left in transactions that hold payouts"
                        : "");
    }
}
