package io.otedama;

import io.otedama.chain.Network;
import io.otedama.coin.CoinSummary;
import io.otedama.host.PoolMeters;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.Guard;
import io.otedama.session.WorkerTable;
import io.otedama.spi.PoolControl;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What a pool shows once {@link PoolParts#start} has finished. Any thread. */
record RunningPool(
        Network network,
        ProofOfWork algorithm,
        PoolCoins coins,
        PoolMerging merging,
        JobTable jobs,
        WorkerTable workers,
        SharePipeline ring,
        PoolMeters meters,
        PoolHealthCheck health,
        Guard guard,
        PoolControl control) {

    PoolSnapshot snapshot(PoolState state, long now) {
        CoinSummary summary = coins.own().summary();
        MetricsSnapshot numbers = meters.snapshot();
        return new PoolSnapshot(
                state,
                network.name(),
                algorithm.name(),
                jobs.newest(),
                health.connections(),
                ring.hashrate().snapshot(now),
                workers.list().stream()
                        .map(w -> WorkerSnapshot.of(w, now))
                        .sorted(Comparator.comparing(WorkerSnapshot::name))
                        .toList(),
                summary.blocks(),
                summary.earned(),
                summary.creditedShares(),
                summary.creditedWork(),
                numbers.counters(),
                numbers.latencies(),
                health.components());
    }

    List<CoinOutlook> outlooks() {
        Job job = jobs.newest();
        PoolCoin own = coins.own();
        CoinOutlook first = job == null
                ? own.outlook(null, 0, 0)
                : own.outlook(job.networkTarget(), job.coinbaseValue(), job.subsidy());
        return Stream.concat(Stream.of(first), merging.outlooks()).toList();
    }
}
