package io.otedama.engine;

import io.otedama.MergedCoinStatus;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.RegionStatus;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinSummary;
import io.otedama.coin.MergedBlocks;
import io.otedama.host.PoolMeters;
import io.otedama.job.JobTable;
import io.otedama.ledger.Bucket;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Builds status snapshots from the components of a started pool. Thread-safe. */
public final class PoolStatistics {
    /** A regional server reports shares rather than connections, so a worker that cannot be judged counts as connected this long after one. */
    private static final long REMOTE_IDLE_MS = 5 * 60_000;

    private final ProofOfWork algorithm;
    private final PoolAccounting accounting;
    private final MergedBlocks mergedBlocks;
    private final JobTable jobs;
    private final WorkerTable workers;
    private final PoolMeters meters;
    private final PoolHealthCheck health;
    private final RegionRole role;

    PoolStatistics(
            ProofOfWork algorithm,
            PoolAccounting accounting,
            MergedBlocks mergedBlocks,
            JobTable jobs,
            WorkerTable workers,
            PoolMeters meters,
            PoolHealthCheck health,
            RegionRole role) {
        this.algorithm = algorithm;
        this.accounting = accounting;
        this.mergedBlocks = mergedBlocks;
        this.jobs = jobs;
        this.workers = workers;
        this.meters = meters;
        this.health = health;
        this.role = role;
    }

    /**
     * Takes a snapshot. Blocks on the ledger.
     *
     * @param combineLogins turns one snapshot per login into one per worker
     * @param isSorted whether to sort the workers by name
     */
    public PoolSnapshot snapshot(
            PoolState state, long nowMillis, UnaryOperator<List<WorkerSnapshot>> combineLogins, boolean isSorted) {
        CoinSummary summary = accounting.primary().summary();
        MetricsSnapshot metrics = meters.snapshot();
        List<WorkerSnapshot> all = new ArrayList<>();
        forEachWorker(nowMillis, combineLogins, all::add);
        if (isSorted) {
            all.sort(Comparator.comparing(WorkerSnapshot::name));
        }
        return new PoolSnapshot(
                state,
                accounting.primary().coin().chain().name(),
                algorithm.name(),
                jobs.newest(),
                health.connections()
                        + regions().stream()
                                .filter(RegionStatus::online)
                                .mapToInt(RegionStatus::connections)
                                .sum(),
                accounting.pipeline().hashrate().snapshot(nowMillis),
                List.copyOf(all),
                summary.blocks(),
                summary.earned(),
                summary.creditedShares(),
                summary.creditedWork(),
                metrics.counters(),
                metrics.latencies(),
                health.components());
    }

    /**
     * Visits the workers of a {@link #snapshot} in no particular order. Only those that have
     * logged in with merged-mining addresses are collected and combined.
     */
    public void forEachWorker(
            long nowMillis, UnaryOperator<List<WorkerSnapshot>> combineLogins, Consumer<WorkerSnapshot> visitor) {
        List<Worker> finders = workers.evictedFinders();
        Consumer<Consumer<Worker>> forEachListed = action -> {
            workers.forEach(action);
            // One that has returned since is listed already.
            finders.stream()
                    .filter(finder -> workers.find(finder.name()) == null)
                    .forEach(action);
        };
        Set<String> withAddresses = new HashSet<>();
        forEachListed.accept(worker -> {
            // The login of a registered name drops its addresses.
            if (!worker.isRegistered() && !worker.displayName().equals(worker.name())) {
                withAddresses.add(worker.displayName());
            }
        });
        List<WorkerSnapshot> logins = new ArrayList<>();
        forEachListed.accept(worker -> {
            if (worker.isOnlyProxy()) { // It would look like an idle miner.
                return;
            }
            if (!withAddresses.isEmpty() && withAddresses.contains(worker.displayName())) {
                logins.add(login(worker, nowMillis));
            } else {
                visitor.accept(login(worker, nowMillis));
            }
        });
        combineLogins.apply(logins).forEach(visitor);
    }

    /** Returns one snapshot for each of an account's logins whose statistics have been evicted. */
    public List<WorkerSnapshot> evictedOf(String account, long nowMillis) {
        return workers.evictedOf(account).stream()
                .map(worker -> login(worker, nowMillis))
                .toList();
    }

    /** Returns the snapshot of the login with this name, if its statistics have been evicted. */
    public Optional<WorkerSnapshot> evicted(String name, long nowMillis) {
        return Optional.ofNullable(workers.findEvicted(name)).map(worker -> login(worker, nowMillis));
    }

    private static WorkerSnapshot login(Worker worker, long nowMillis) {
        return new WorkerSnapshot(
                worker.id(),
                worker.name(),
                worker.account(),
                worker.isInUse() || isMiningRemotely(worker, nowMillis),
                worker.lastDifficulty(),
                worker.fixedDifficulty(),
                worker.statistics().acceptedShares(),
                worker.statistics().rejectedShares(),
                worker.statistics().lastShareMillis(),
                worker.statistics().hashrate().snapshot(nowMillis),
                worker.statistics().bestShares(),
                worker.statistics().activity(),
                List.of(),
                worker.isRegistered(),
                worker.region());
    }

    private static boolean isMiningRemotely(Worker worker, long nowMillis) {
        if (worker.region().isEmpty()) {
            return false;
        }
        return switch (worker.statistics().condition().state()) {
            case MINING, UNDERPERFORMING -> true;
            case STOPPED, OFFLINE, DISMISSED -> false;
            case UNKNOWN, EXCUSED -> nowMillis - worker.statistics().lastShareMillis() < REMOTE_IDLE_MS;
        };
    }

    public List<RegionStatus> regions() {
        return role.statuses();
    }

    /** Returns the status of each merge-mined coin in configuration order. Blocks on the ledger. */
    public List<MergedCoinStatus> merged() {
        List<RunningCoin> coins = accounting.mergedCoins();
        return IntStream.range(0, coins.size())
                .mapToObj(i -> status(coins.get(i).accounting(), mergedBlocks.report(i)))
                .toList();
    }

    private static MergedCoinStatus status(CoinAccounting coin, MergedBlocks.Report daemon) {
        CoinSummary summary = coin.summary();
        Network chain = coin.coin().chain();
        return new MergedCoinStatus(
                chain.name(),
                chain.rules().ticker(),
                daemon.height(),
                daemon.workMillis(),
                summary.blocks(),
                summary.miners(Bucket.IMMATURE),
                summary.miners(Bucket.PAYABLE),
                summary.miners(Bucket.PAYING),
                summary.miners(Bucket.PAID),
                daemon.error());
    }
}
