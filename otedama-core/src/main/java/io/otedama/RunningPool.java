package io.otedama;

import io.otedama.coin.CoinSummary;
import io.otedama.coin.MergedBlocks;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.pow.ProofOfWork;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** What a pool shows once {@link PoolParts#start} has finished. Any thread. */
record RunningPool(PoolParts parts, ProofOfWork algorithm, PoolBooks books, MergedBlocks mergedBlocks) {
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
                parts.workers.list().stream()
                        .map(w -> WorkerSnapshot.of(w, now))
                        .sorted(Comparator.comparing(WorkerSnapshot::name))
                        .toList(),
                summary.blocks(),
                summary.earned(),
                summary.creditedShares(),
                summary.creditedWork(),
                numbers.counters(),
                numbers.latencies(),
                parts.health.components());
    }

    List<MergedCoinStatus> merged() {
        List<PoolCoin> coins = books.mergedCoins();
        return IntStream.range(0, coins.size())
                .mapToObj(i -> MergedCoinStatus.of(coins.get(i), mergedBlocks.report(i)))
                .toList();
    }
}
