package io.otedama;

import io.otedama.chain.Network;
import io.otedama.coin.CoinSummary;
import io.otedama.job.Job;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What a pool shows once {@link PoolParts#start} has finished. Any thread. */
record RunningPool(
        PoolParts parts,
        Network network,
        ProofOfWork algorithm,
        PoolCoins coins,
        PoolMerging merging,
        SharePipeline ring) {

    PoolSnapshot snapshot(PoolState state, long now) {
        CoinSummary summary = coins.own().summary();
        MetricsSnapshot numbers = parts.meters.snapshot();
        return new PoolSnapshot(
                state,
                network.name(),
                algorithm.name(),
                parts.jobs.newest(),
                parts.health.connections(),
                ring.hashrate().snapshot(now),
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

    List<CoinOutlook> outlooks() {
        Job job = parts.jobs.newest();
        PoolCoin own = coins.own();
        CoinOutlook first = job == null
                ? own.outlook(null, 0, 0)
                : own.outlook(job.networkTarget(), job.coinbaseValue(), job.subsidy());
        return Stream.concat(Stream.of(first), merging.outlooks()).toList();
    }
}
