package io.otedama.gateway.view;

import io.otedama.Accounts;
import io.otedama.PoolCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.operator.UnpaidBalance;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An account's unpaid balance in one coin, and the state of its workers.
 *
 * @param hashrate the five-minute average, in hashes per second
 * @param offlineWorkers those that are not earning: disconnected, idle, or with rejected shares. A retired or waiting one counts
 *     as neither online nor offline
 */
public record AccountStats(long payable, long immature, double hashrate, int onlineWorkers, int offlineWorkers) {
    /** The figures of an account that is owed nothing and has no workers. */
    public static final AccountStats NONE = new AccountStats(0, 0, 0, 0, 0);

    /** Returns one account's figures. */
    public static AccountStats of(String account, UnpaidBalance balance, PoolPicture picture) {
        return picture.all().workers().stream()
                .filter(worker -> worker.account().equals(account))
                .map(worker -> of(worker, picture.takenMillis()))
                .reduce(of(balance), AccountStats::plus);
    }

    /**
     * Returns every account's figures in a coin, by name. It takes no snapshot of the pool, which would sort all workers.
     *
     * @param isMerged whether the coin is merge-mined
     */
    public static Function<String, AccountStats> ofAll(
            PoolSource pool, PoolCoin coin, boolean isMerged, long nowMillis) {
        Map<String, AccountStats> all =
                new HashMap<>(2 * pool.accounts().map(Accounts::count).orElse(0));
        coin.treasury().operatorLedger().forEachUnpaidBalance((account, balance) -> all.put(account, of(balance)));
        Consumer<WorkerSnapshot> add = worker -> all.merge(worker.account(), of(worker, nowMillis), AccountStats::plus);
        pool.forEachWorker(worker -> {
            if (isMerged && !worker.registered()) {
                worker.onChain(coin.ticker()).forEach(add);
            } else {
                add.accept(worker);
            }
        });
        return account -> all.getOrDefault(account, NONE);
    }

    private static AccountStats of(UnpaidBalance balance) {
        return new AccountStats(balance.payable(), balance.immature(), 0, 0, 0);
    }

    private static AccountStats of(WorkerSnapshot worker, long nowMillis) {
        WorkerStatus status = WorkerStatus.of(worker, nowMillis);
        return new AccountStats(
                0,
                0,
                PoolPicture.displayedHashrate(worker.hashrate()),
                status.isOnline() ? 1 : 0,
                status.needsAttention() ? 1 : 0);
    }

    private AccountStats plus(AccountStats other) {
        return new AccountStats(
                payable + other.payable,
                immature + other.immature,
                hashrate + other.hashrate,
                onlineWorkers + other.onlineWorkers,
                offlineWorkers + other.offlineWorkers);
    }
}
