package io.otedama.simulation.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.RecoveredReward;
import io.otedama.RewardSharing;
import io.otedama.RewardSharing.Method;
import io.otedama.Treasury;
import io.otedama.Withdrawal;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.ledger.AccountTable;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Excuses;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** How the operator ties the ledger to the wallet again, and the faults that separate them. */
public final class Funds implements Feature {
    private static final Pattern BLOCK = Pattern.compile("\\b[0-9a-f]{64}\\b");
    private static final int MARGINS_PER_SUBSIDY = 100;

    private World world;
    private boolean isOldCopy;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.operator().on(HealthCode.FUNDS_SHORTFALL, this::coverShortfall);
        world.operator().onUnlessReconciling(HealthCode.FUNDS_REWARDS_UNASSIGNED, this::shareRewards);
        world.operator().waitsOn(HealthCode.FUNDS_REWARDS_UNBOOKED);

        // The wallet has paid for blocks that it never received.
        world.excuses().allowAfter("BLOCKS_LOST|PAYMENTS_HELD_FOR_LOST", "FUNDS_SHORTFALL");
        world.excuses().allowAfter("PAYMENTS_UNBOOKED|PAYMENT_PAYEES_UNKNOWN", "FUNDS_REWARDS");
        world.excuses().allowAfter("FUNDS_SHORTFALL", "WALLET_INSUFFICIENT_FUNDS|WALLET_BUSY");
        world.excuses().allowAfter("FUNDS_REWARDS", "FUNDS_REWARDS");
        world.excuses().allowAfter("REGION_(LAGGING|JOURNAL_REPLACED|GAP)", "FUNDS_REWARDS");
        world.on(World.Hook.RESTORED, () -> isOldCopy = true);
        world.on(World.Hook.RESTORED, () -> world.excuses().allow("FUNDS_REWARDS", World.STEPS_PER_DAY));

        world.excuses().allowIf("FUNDS_REWARDS_UNASSIGNED", this::areRewardsUndivided);
        world.excuses().allowIf("FUNDS_SHORTFALL", this::isShortfallExplained);
        world.excuses().allowIf("FUNDS_OUTFLOW_UNBOOKED", this::isOutflowExplained);
        world.operator().onUnlessReconciling(HealthCode.FUNDS_OUTFLOW_UNBOOKED, this::bookOutflow);
        world.operator().waitsOn(HealthCode.FUNDS_UNVERIFIED);
        if (world.coin() instanceof RegtestCoin coin) {
            world.addFault("emptied-wallet", fault -> emptyWallet(coin));
        }
        if (!world.choices().isChosen("cluster") && !world.choices().isChosen("regions")) {
            world.addFault("empty-volume", fault -> startWithoutVolume());
        }
    }

    private void emptyWallet(RegtestCoin coin) {
        if (world.poolCoin(coin).payouts().isEmpty()) {
            world.note("the pool has no wallet to empty");
            return;
        }
        coin.emptyWallet();
        world.excuses().allow("FUNDS_SHORTFALL|WALLET_INSUFFICIENT_FUNDS|WALLET_BUSY", Excuses.AFTERMATH_STEPS);
    }

    /** The operator sees the health issue before any miner connects, and mounts the volume. */
    private void startWithoutVolume() {
        boolean hasPaid = world.poolCoin(world.coin())
                .payouts()
                .filter(payouts -> !payouts.lastMade().isEmpty())
                .isPresent();
        // A payment that has lost an input never reaches the wallet's history.
        boolean isPaymentInTrouble = Issue.of(world.host().health()).stream()
                .anyMatch(issue -> issue.code().startsWith("PAYMENT_"));
        if (!hasPaid
                || isPaymentInTrouble
                || world.coin().isCatchingUp()
                || !world.isReachable(world.coin())
                || !world.fleet().hasWorkingSource()) {
            world.note("skipped because the last run paid nobody, or the pool could not start");
            return;
        }
        Path data = world.directory().resolve("data");
        Path unmounted = world.directory().resolve("unmounted");
        world.host().stop();
        move(data, unmounted);
        if (world.choices().isChosen("continuousBackup")) {
            requireRejectedStart();
        } else {
            requireDegradedStart();
        }
        CrashImage.delete(data);
        move(unmounted, data);
        world.note("the operator mounts the data volume");
        world.supervise();
    }

    private void requireRejectedStart() {
        assertThatThrownBy(() -> world.host().start())
                .hasMessageContaining(world.choices().isChosen("ownStorage") ? "Call restore()" : "`otedama restore`");
        world.host().stop();
    }

    private void requireDegradedStart() {
        world.host().start();
        world.time()
                .runWithTimers(() -> world.poolCoin(world.coin())
                        .payouts()
                        .orElseThrow()
                        .inspect(access -> true)
                        .join());
        List<Issue> issues = Issue.of(world.host().health());
        world.host().stop();
        assertThat(issues)
                .extracting(Issue::code)
                .as("the health of a pool without its ledger")
                .contains("LEDGER_NEW_BESIDE_USED_WALLET");
    }

    static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether at least that much has left the wallet without a booking, or is the pool's loss after an old copy. */
    private boolean isShortfallExplained(Issue shortfall) {
        Coin coin = world.coinOf(shortfall);
        long redivided = isOldCopy ? world.oracle().costOfDividingAgain(coin) : 0;
        return amountOf(shortfall) - world.oracle().costOfWithdrawnRewards(coin)
                <= Math.max(redivided, coin.stolen() - world.outsideFunds(coin));
    }

    /** Whether at least that much has left the wallet. A loss that the ledger has charged to the pool is no outflow. */
    private boolean isOutflowExplained(Issue outflow) {
        Coin coin = world.coinOf(outflow);
        return amountOf(outflow)
                <= coin.stolen() + world.oracle().reorganisedRewardsInLedger(coin) - world.outsideFunds(coin);
    }

    /** Whether a restore has lost every named block, and rewards of at least that much have yet to be divided. */
    private boolean areRewardsUndivided(Issue unassigned) {
        Coin coin = world.coinOf(unassigned);
        Set<String> undivided = world.oracle().undividedBlocks(coin);
        List<String> named = BLOCK.matcher(unassigned.detail())
                .results()
                .map(MatchResult::group)
                .toList();
        return !named.isEmpty()
                && undivided.containsAll(named)
                && amountOf(unassigned)
                        <= undivided.stream().mapToLong(coin::reward).sum();
    }

    private long amountOf(Issue issue) {
        return issue.amount("atStake");
    }

    private void coverShortfall(Issue issue) {
        Coin coin = world.coinOf(issue);
        long amount = amountOf(issue);
        if (!coin.isCongested() && world.isReachable(coin)) {
            world.note("the operator covers a shortfall of " + amount + " on " + coin.name());
            world.fundWallet(coin, amount + coin.subsidy() / MARGINS_PER_SUBSIDY);
        }
    }

    /** Books a theft against the settled coins, then the fees. The operator makes up for whatever they cannot bear. */
    private void bookOutflow(Issue issue) {
        if (WalletRoutine.transactionOf(issue).isPresent()
                || Issue.of(world.host().health()).stream()
                        .anyMatch(other -> other.component().matches("(blocks|payments).*"))) {
            return;
        }
        Coin coin = world.coinOf(issue);
        Treasury treasury = world.poolCoin(coin).treasury();
        long settled = treasury.finances().join().settled();
        long amount = Math.min(
                amountOf(issue),
                settled > 0 ? settled : treasury.finances().join().fees());
        if (amount > 0) {
            String account = settled > 0 ? AccountTable.SETTLED : Withdrawal.FEE_ACCOUNT;
            world.note("the operator books an outflow of " + amount + " from " + account);
            treasury.withdraw(new Withdrawal(account, amount, "theft"));
        } else {
            coverShortfall(issue);
        }
    }

    private void shareRewards(Issue issue) {
        if (Issue.of(world.host().health()).stream()
                .anyMatch(other -> other.code().equals("REGION_LAGGING"))) {
            return;
        }
        Coin coin = world.coinOf(issue);
        Treasury treasury = world.poolCoin(coin).treasury();
        for (RecoveredReward reward : treasury.recoveredRewards()) {
            if (reward.unassigned()) {
                RewardSharing sharing = sharingOf(coin, reward);
                treasury.share(sharing);
                world.oracle().onRecovered(coin, reward.block());
                world.note("the operator shares a recovered reward: " + sharing.method());
            }
        }
    }

    private RewardSharing sharingOf(Coin coin, RecoveredReward reward) {
        Map<String, Long> amounts = new HashMap<>();
        world.oracle()
                .recover(coin, reward.block())
                .forEach((miner, part) -> amounts.put(world.accountOf(coin, miner), part));
        Hash256 block = Hash256.ofDisplay(reward.block());
        if (!amounts.isEmpty()) {
            return RewardSharing.byList(block, amounts, "restore");
        }
        boolean refillsReserve =
                coin.equals(world.coin()) && world.oracle().terms().paysPerShare();
        return new RewardSharing(block, refillsReserve ? Method.SCHEME : Method.WRITE_OFF, Map.of(), "restore");
    }
}
