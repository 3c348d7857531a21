package io.otedama;

import io.otedama.coin.CoinSummary;
import io.otedama.coin.MergedBlocks;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.pow.ProofOfWork;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The components that exist once {@link PoolParts#start} has finished, and the status snapshots built from them.
 * Thread-safe.
 */
final class RunningPool {
    private final PoolParts parts;
    private final ProofOfWork algorithm;
    private final PoolAccounting books;
    private final MergedBlocks mergedBlocks;

    RunningPool(PoolParts parts, ProofOfWork algorithm, PoolAccounting books, MergedBlocks mergedBlocks) {
        this.parts = parts;
        this.algorithm = algorithm;
        this.books = books;
        this.mergedBlocks = mergedBlocks;
    }

    PoolParts parts() {
        return parts;
    }

    ProofOfWork algorithm() {
        return algorithm;
    }

    PoolAccounting books() {
        return books;
    }

    MergedBlocks mergedBlocks() {
        return mergedBlocks;
    }

    PoolSnapshot snapshot(PoolState state, long now) {
        CoinSummary summary = books.own().summary();
        MetricsSnapshot numbers = parts.meters.snapshot();
        return new PoolSnapshot(
                state,
                books.own().coin().chain().name(),
                algorithm.name(),
                parts.jobs.newest(),
                parts.health.connections(),
                books.pipeline().hashrate().snapshot(now),
                workers(now),
                summary.blocks(),
                summary.earned(),
                summary.creditedShares(),
                summary.creditedWork(),
                numbers.counters(),
                numbers.latencies(),
                parts.health.components());
    }

    private List<WorkerSnapshot> workers(long now) {
        List<WorkerSnapshot> logins = parts.workers.list().stream()
                .map(worker -> WorkerSnapshot.of(worker, now))
                .toList();
        return WorkerSnapshots.combine(logins, WorkerSnapshot::account).stream()
                .sorted(Comparator.comparing(WorkerSnapshot::name))
                .toList();
    }

    List<MergedCoinStatus> merged() {
        List<PoolCoin> coins = books.mergedCoins();
        return IntStream.range(0, coins.size())
                .mapToObj(i -> MergedCoinStatus.of(coins.get(i), mergedBlocks.report(i)))
                .toList();
    }
}
