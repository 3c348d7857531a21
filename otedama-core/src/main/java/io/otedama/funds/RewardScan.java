package io.otedama.funds;

import static io.otedama.operation.Operation.LEDGER_REWARDS;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RecoveredRewards.Reward;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.payment.WalletAccess;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rewards of this pool that the wallet has and the ledger lacks, and books each to {@code pool:unassigned} once
 * it is mature. It withdraws one whose block leaves the chain before it is shared. Confined to the payment thread.
 *
 * <p>A wallet can be slow to list its history, so that is read only at startup, every few hours, and when the wallet has
 * gained money that the ledger does not explain.
 *
 * <p>A reward is this pool's if it pays the pool's address or a possible former one, and its coinbase has the time of
 * one of the pool's starts or the mark of a regional server. Rewards from before this ledger began are left alone. If a merged coin's node has
 * pruned the block, the address alone decides.
 */
final class RewardScan {
    private static final Log LOG = Log.of(RewardScan.class);
    private static final Duration RESCAN_INTERVAL = Duration.ofHours(6);

    /** How many blocks are read until the nodes have reached the checkpoint. */
    private static final int PROVISIONAL_DEPTH = 10_000;

    /** A height that excludes nothing from the scan. */
    static final int FIRST_CHECKPOINT = 1;

    /** The distance between two checkpoints, and from the tip to the newest one. No reorganisation is that deep. */
    private static final int CHECKPOINT_BLOCKS = 1_000;

    private final AuditedCoin coin;
    private final NewLedgerCheck newLedger;

    /** The rewards that are not booked yet, by block. */
    private final Map<Hash256, WalletReceipt> unbooked = new LinkedHashMap<>();

    /** Saves a wallet call for each reward that another ledger or other software has earned. */
    private final Set<Hash256> foreign = RecentMap.set(PROVISIONAL_DEPTH);

    private @Nullable Long scannedNs;
    private long lowestSurplus;

    RewardScan(AuditedCoin coin, NewLedgerCheck newLedger) {
        this.coin = coin;
        this.newLedger = newLedger;
    }

    /** @param surplus the wallet's funds less the ledger's total, in base units */
    void run(WalletAccess access, long surplus) {
        withdrawOrphaned(access.wallet());
        long nowNs = coin.clock().nanoTime();
        if (scannedNs == null
                || nowNs - scannedNs >= RESCAN_INTERVAL.toNanos()
                || surplus - lowestSurplus >= coin.policy().threshold()) {
            scan(access.wallet());
            scannedNs = nowNs;
            lowestSurplus = surplus;
        }
        lowestSurplus = Math.min(lowestSurplus, surplus);
        bookMature(access);
    }

    /** Scans now, and returns the rewards that are not booked yet. It books none of them. */
    List<WalletReceipt> findUnbooked(Wallet wallet) {
        withdrawOrphaned(wallet);
        scan(wallet);
        var unused = updateUnbooked();
        return unbookedReceipts();
    }

    List<WalletReceipt> unbookedReceipts() {
        return List.copyOf(unbooked.values());
    }

    /** Gives the ledger its first checkpoint, by which the commands for a stopped pool know that it has a wallet. */
    void noteWallet() {
        if (coin.ledger().ask(accounting -> accounting.tracksFunds() && !hasSeenWallet(accounting))) {
            coin.ledger().write(FundsRecord.rewardsChecked(coin.clock().epochMillis(), FIRST_CHECKPOINT));
        }
    }

    static boolean hasSeenWallet(Accounting accounting) {
        return accounting.recoveredRewards().checkedHeight() >= FIRST_CHECKPOINT;
    }

    /** Returns how many blocks may have rewards that the ledger lacks. */
    static int depth(int tip, int checkedHeight) {
        return checkedHeight <= FIRST_CHECKPOINT || tip < checkedHeight
                ? Math.max(PROVISIONAL_DEPTH, tip - checkedHeight)
                : tip - checkedHeight;
    }

    private static boolean isEarningsAccount(Accounting accounting, String address) {
        return accounting.earnings().addresses().contains(address);
    }

    private void scan(Wallet wallet) {
        int tip = coin.tipHeight().getAsInt();
        int checked =
                coin.ledger().ask(accounting -> accounting.recoveredRewards().checkedHeight());

        List<WalletReceipt> rewards = list(wallet, depth(tip, checked)).stream()
                .filter(reward -> !foreign.contains(reward.block()))
                .sorted(Comparator.comparingInt(WalletReceipt::height))
                .toList();
        long firstBoot = coin.ledger().ask(accounting -> accounting.origin().firstBoot());
        long currentBoot = coin.ledger().ask(Accounting::bootNumber);
        for (WalletReceipt reward : lackedByLedger(rewards)) {
            OptionalLong boot = BootNumbers.find(coin, wallet, reward, currentBoot);
            if (boot.orElse(0) >= firstBoot) {
                unbooked.put(reward.block(), reward);
            } else {
                if (boot.isPresent()) {
                    newLedger.onEarlierReward(reward.block());
                }
                foreign.add(reward.block());
            }
        }
        if (unbooked.isEmpty() && tip - checked >= 2 * CHECKPOINT_BLOCKS) {
            coin.ledger().write(FundsRecord.rewardsChecked(coin.clock().epochMillis(), tip - CHECKPOINT_BLOCKS));
        }
    }

    /**
     * Returns the wallet's rewards that may be the pool's own, whether or not the ledger has them. The ledger does not record the
     * pool's addresses, so any in the wallet may be a former one, except a miner's. What arrives at an earnings account is booked as
     * an upstream's payment. A coinbase has one output for the pool.
     */
    List<WalletReceipt> list(Wallet wallet, int depth) {
        List<WalletReceipt> all = wallet.rewards(depth).orElseGet(() -> listAtAddress(wallet, depth));
        return coin.ledger().ask(accounting -> {
            Map<Hash256, WalletReceipt> byBlock = new LinkedHashMap<>();
            for (WalletReceipt reward : all) {
                if (isEarningsAccount(accounting, reward.address())) {
                    continue;
                }
                if (reward.address().equals(coin.rewardAddress())) {
                    byBlock.put(reward.block(), reward);
                } else if (accounting.accounts().find(reward.address()) < 0) {
                    byBlock.putIfAbsent(reward.block(), reward);
                }
            }
            return List.copyOf(byBlock.values());
        });
    }

    private List<WalletReceipt> listAtAddress(Wallet wallet, int depth) {
        String address = coin.rewardAddress();
        return address == null
                ? List.of()
                : wallet.receipts(Set.of(address), depth).stream()
                        .filter(receipt ->
                                receipt.coinbase() && receipt.address().equals(address))
                        .toList();
    }

    private List<WalletReceipt> lackedByLedger(List<WalletReceipt> rewards) {
        return coin.ledger()
                .ask(accounting -> rewards.stream()
                        .filter(reward -> !accounting.recoveredRewards().isKnown(reward.block()))
                        .toList());
    }

    /**
     * Maturity is judged by the pool's nodes. Nothing is booked while the wallet has payments that the ledger lacks:
     * they may have paid out these very rewards, which the ledger can only take into account once they are booked.
     * A payment to unknown payees is the reverse: the operator can book it only from balances that include these rewards.
     */
    private void bookMature(WalletAccess access) {
        List<WalletReceipt> mature = updateUnbooked();
        if (mature.isEmpty() || access.hasBookablePayments()) {
            return;
        }
        for (WalletReceipt reward : mature) {
            coin.ledger()
                    .write(FundsRecord.rewardRecovered(
                            coin.clock().epochMillis(), reward.block(), reward.height(), reward.amount()));
            unbooked.remove(reward.block());
            lowestSurplus -= reward.amount();
            LOG.warn(
                    "Booked the reward of {} block {} to pool:unassigned, because the ledger lacks that block. See "
                            + LEDGER_REWARDS.command().coin(coin.chain()),
                    coin.chain().rules().ticker(),
                    reward.block());
        }
    }

    /** Drops the rewards that the ledger now has or that were orphaned, and returns the mature ones of the rest. */
    private List<WalletReceipt> updateUnbooked() {
        if (unbooked.isEmpty()) {
            return List.of();
        }
        List<WalletReceipt> lacking = lackedByLedger(List.copyOf(unbooked.values()));
        unbooked.values().retainAll(Set.copyOf(lacking));
        return lacking.stream().filter(this::checkMaturity).toList();
    }

    private void withdrawOrphaned(Wallet wallet) {
        for (Reward reward : coin.ledger().ask(RewardScan::withdrawable)) {
            if (!isOrphaned(reward, wallet)) {
                return; // A reorganisation that has kept this block has kept the lower ones.
            }
            coin.ledger()
                    .write(FundsRecord.rewardOrphaned(
                            coin.clock().epochMillis(), reward.block(), reward.height(), reward.amount()));
            LOG.warn(
                    "Withdrew the reward of {} block {} from pool:unassigned, because that block has left the chain",
                    coin.chain().rules().ticker(),
                    reward.block());
        }
    }

    /** Returns the recent rewards that were shared or written off, and whose blocks have left the chain since. */
    Map<Hash256, Long> orphanedAfterSharing(Wallet wallet) {
        List<Reward> shared = coin.ledger()
                .ask(accounting -> accounting.recoveredRewards().list().stream()
                        .filter(reward -> !reward.isUnassigned()
                                && reward.height()
                                        > accounting.recoveredRewards().checkedHeight())
                        .toList());
        try {
            return shared.stream()
                    .filter(reward -> isOrphaned(reward, wallet))
                    .collect(Collectors.toUnmodifiableMap(Reward::block, Reward::amount));
        } catch (PoolException e) {
            return Map.of(); // They only explain a gap in the funds, which a failed lookup must not hide.
        }
    }

    /** Both the wallet and the pool's nodes must have another block at that height, because one of them may be on a fork. */
    private boolean isOrphaned(Reward reward, Wallet wallet) {
        return wallet.isOrphaned(reward.block(), reward.height())
                && coin.nodes().find(reward.block(), reward.height()).state() == State.STALE;
    }

    /** Returns the unassigned rewards that a scan would find again if their blocks returned, highest first. */
    private static List<Reward> withdrawable(Accounting accounting) {
        if (!accounting.tracksAccess()) {
            return List.of();
        }
        int checked = accounting.recoveredRewards().checkedHeight();
        return accounting.recoveredRewards().list().stream()
                .filter(reward -> reward.isUnassigned() && reward.height() > checked)
                .sorted(Comparator.comparingInt(Reward::height).reversed())
                .toList();
    }

    /** Returns whether a reward is mature, and drops it if it was orphaned. A later scan finds it again if it returns. */
    private boolean checkMaturity(WalletReceipt reward) {
        BlockPosition position = coin.nodes().find(reward.block(), reward.height());
        if (position.state() == State.STALE) {
            unbooked.remove(reward.block());
        }
        return position.confirmations() >= coin.maturity();
    }

    /** Returns the rewards that are not booked yet, in base units by block. */
    Map<Hash256, Long> unbooked() {
        return unbooked.values().stream()
                .collect(Collectors.toUnmodifiableMap(WalletReceipt::block, WalletReceipt::amount));
    }
}
