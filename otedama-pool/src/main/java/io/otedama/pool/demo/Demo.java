package io.otedama.pool.demo;

import io.otedama.MergedCoinStatus;
import io.otedama.Pool;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.RegionStatus;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.status.PoolStatus;
import io.otedama.pool.status.StatusResponder;
import io.otedama.stratum.client.MinerCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The single-pool demo: starts a chain, a pool and miners, mines until it is stopped and prints a summary.
 *
 * <pre>
 *   DemoMiners (V1, V2, …) --TCP--&gt; StratumServer -- Pool -- CoreNode --HTTP--&gt; DemoDaemon -- DemoChain
 * </pre>
 */
final class Demo extends DemoRun {
    private static final Log LOG = Log.of(Demo.class);

    /** The target block interval: slow enough to watch each block, and fast enough that three do not take long. */
    private static final long MILLIS_PER_BLOCK = 1_200;

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(20);

    /** The merge-mined chains: Namecoin with Bitcoin, and Dogecoin with Litecoin. */
    private static final List<String> MERGED_CHAINS = List.of("namecoin-regtest", "dogecoin-regtest");

    private final int regionCount;

    /** @param regionCount the number of regional servers, to which the miners then connect; 0 for none */
    Demo(DemoSettings settings, int regionCount, CommandOutput output, StopSignal stop) {
        super(settings, MILLIS_PER_BLOCK, output, stop);
        this.regionCount = regionCount;
    }

    /** Runs the demo and returns the exit code. */
    int run() {
        DemoChainParameters parameters =
                chainParameters(settings.pool().data(), settings.miners() * Math.max(1, regionCount));
        try (DemoChain chain = new DemoChain(settings, parameters, gate);
                DemoDaemon coin = settings.merged() ? openMerged(parameters) : null) {
            List<MergedSettings> coins = coin == null ? List.of() : List.of(mergedSettings(coin));
            DemoRegions regions = new DemoRegions(settings, regionCount);
            PoolSettings pool = regions.addTo(
                    settings.withChain(chain, parameters).merged(coins).build());
            PoolRun run = new PoolRun(PoolAssembly.of(pool), output, stop);
            List<MergedCoinStatus> merged = List.of();
            PoolSnapshot first = null;
            PoolSnapshot last = null;
            Path data = pool.data();
            StatusResponder status = data == null ? null : StatusResponder.start(data, () -> PoolStatus.of(run.pool()));
            try (status;
                    run;
                    regions) {
                if (run.start() && regions.start(pool, output, stop)) {
                    first = run.pool().snapshot();
                    last = mine(
                            run,
                            regions.runs(),
                            chain,
                            coin == null
                                    ? ""
                                    : coin.server().chain().network().rules().ticker());
                    merged = run.pool().merged();
                }
            }
            if (first != null && last != null) {
                printSummary(last, chain);
                for (MergedCoinStatus mergedCoin : merged) {
                    output.printResult("merged: chain=" + mergedCoin.chain() + " blocks="
                            + mergedCoin.blocks().size() + " paid=" + mergedCoin.paid());
                }
                long accepted = LiveLine.accepted(last) - LiveLine.accepted(first);
                printResultLine(
                        chain.blocks(), accepted, LiveLine.rejected(last) - LiveLine.rejected(first), chain.paid());
            }
            return Math.max(run.exitCode(), regions.exitCode());
        }
    }

    /** Opens the merge-mined chain, with the same difficulty as the primary chain. */
    private DemoDaemon openMerged(DemoChainParameters parameters) {
        Network coin = MERGED_CHAINS.stream()
                .map(name -> Network.named(name).orElseThrow())
                .filter(network ->
                        network.algorithm().equals(settings.algorithm().name()))
                .findFirst()
                .orElseThrow();
        return DemoDaemon.open(
                coin, settings.algorithm(), parameters, settings.pool().data(), 0);
    }

    /** Returns the merged-mining settings that {@code pool.yaml} would contain for this chain. */
    private static MergedSettings mergedSettings(DemoDaemon coin) {
        Network network = coin.server().chain().network();
        return new MergedSettings("merged", network, List.of(coin.endpoint()), coin.newAddress(), coin.wallet());
    }

    /** Mines until the demo ends, and returns the pool's final snapshot, or null if the pool failed. */
    private @Nullable PoolSnapshot mine(PoolRun run, List<PoolRun> regions, DemoChain chain, String ticker) {
        List<DemoMiners> miners = new ArrayList<>();
        try {
            List<CompletableFuture<?>> ends = new ArrayList<>(List.of(run.shutdownTrigger(), chain.targetReached));
            for (PoolRun server : regions.isEmpty() ? List.of(run) : regions) {
                miners.add(new DemoMiners(gate, settings.forPool(miners.size()), ticker, server.server()));
                ends.add(server.shutdownTrigger());
            }
            long bookedBefore = bookedShares(run.pool());
            miners.forEach(DemoMiners::start);
            CompletableFuture<?> end = CompletableFuture.anyOf(ends.toArray(CompletableFuture[]::new));
            while (!end.isDone() && !Thread.currentThread().isInterrupted()) {
                pace.update(chain.height());
                if (output.isTerminal() && run.pool().state() == PoolState.RUNNING) {
                    long multiplier = settings.algorithm().shareMultiplier();
                    output.showStatusLine(
                            LiveLine.text(run.pool().snapshot(), multiplier, chain.blocks(), chain.paid()));
                }
                DemoWaiting.await(REDRAW_INTERVAL, end::isDone);
            }
            gate.close();
            miners.forEach(DemoMiners::finish);
            if (!regions.isEmpty()) {
                long accepted = miners.stream()
                        .mapToLong(group -> group.sum(MinerCounts::accepted))
                        .sum();
                DemoWaiting.await(
                        SETTLE_TIMEOUT,
                        () -> run.pool().state() != PoolState.RUNNING
                                || bookedShares(run.pool()) >= bookedBefore + accepted);
            }
            return awaitFinalSnapshot(run.pool(), chain);
        } finally {
            miners.forEach(DemoMiners::close);
            output.endStatusLine();
        }
    }

    private static long bookedShares(Pool main) {
        return main.regions().stream().mapToLong(RegionStatus::bookedShares).sum();
    }

    /**
     * Waits until the pool has recorded its last block, which happens shortly after the chain accepts it, and returns a
     * snapshot.
     */
    private @Nullable PoolSnapshot awaitFinalSnapshot(Pool pool, DemoChain chain) {
        if (pool.state() != PoolState.RUNNING) {
            return null;
        }
        if (!DemoWaiting.await(SETTLE_TIMEOUT, () -> pool.snapshot().earned() == chain.paidEver())) {
            LOG.warn(
                    "The pool's earnings ({} base units) differ from the chain's block rewards ({})",
                    pool.snapshot().earned(),
                    chain.paidEver());
        }
        return pool.snapshot();
    }

    /** Prints the summary table for the user. */
    private void printSummary(PoolSnapshot pool, DemoChain chain) {
        TextTable table = new TextTable("worker", ">accepted", ">rejected", ">hashrate");
        for (WorkerSnapshot worker : pool.workers()) {
            String hashrate = LiveLine.hashrate(worker.hashrate().oneMinute());
            table.row(worker.name(), worker.acceptedShares(), worker.rejectedShares(), hashrate);
        }
        String hashrate = LiveLine.hashrate(pool.hashrate().oneMinute());
        table.row("all", LiveLine.accepted(pool), LiveLine.rejected(pool), hashrate);
        output.note("");
        table.lines().forEach(output::note);
        output.note("");
        output.note(chain.blocks() + " blocks in the chain (" + pool.network() + ", " + pool.algorithm() + "), reward "
                + Amount.toCoins(chain.paid()) + ", height " + chain.height());
    }
}
