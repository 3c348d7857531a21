package io.otedama.bench.load;

import io.otedama.bench.load.FanoutLog.Broadcast;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.Waits;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/**
 * Measures how long miners keep working on the old tip after a new block.
 *
 * <p>The command learns of each new block from the daemon's {@code waitfornewblock} call, and keeps idle miners
 * connected to the pool. It reports the time from the return of that call until the first and the last miner have
 * received a job that builds on the new block.
 */
@Command(
        name = "tip",
        description = "Time from a daemon's new block until the last miner of a Stratum server has a job on it.")
public final class TipCommand extends LoadingCommand {
    /** Polls rarely, because each poll runs on the miners' event loops and disturbs them. */
    private static final long POLL_INTERVAL_MILLIS = 100;

    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(5);

    @Option(
            names = "--node",
            paramLabel = "URL",
            required = true,
            showDefaultValue = Visibility.NEVER,
            description = "The daemon that provides the server's block templates: http://USER:PASSWORD@HOST:PORT.")
    private String node = "";

    @Option(names = "--blocks", paramLabel = "N", description = "Number of new blocks to wait for.")
    private int blocks = 20;

    @Option(names = "--seconds", paramLabel = "S", description = "Maximum duration in seconds.")
    private int seconds = 600;

    /** When the daemon announced each block, as seen by a thread that only waits for that. */
    private final Map<String, Long> announcedNs = new ConcurrentHashMap<>();

    private volatile @Nullable NodeException failure;

    @Override
    public Integer call() throws IOException {
        output.require("--blocks", blocks, 1, 10_000);
        output.require("--seconds", seconds, 1, LoadPlan.MAX_SECONDS);
        NodeEndpoint daemon = daemon();
        LoadPlan plan = plan("");
        try (JsonRpcClient client = new JsonRpcClient(daemon, RpcLimits.DEFAULT)) {
            load(plan, (run, report) -> measure(new CoinRpc(client), run, report), output.out()::println);
        }
        return 0;
    }

    private NodeEndpoint daemon() {
        try {
            return NodeEndpoint.parse(node);
        } catch (ConfigurationException e) {
            ConfigProblem problem = e.problems().get(0);
            throw output.usageError("--node: " + problem.problem() + ". " + problem.remedy());
        }
    }

    /** Records new tips until the daemon fails or its client is closed. */
    private void listen(CoinRpc daemon) {
        try {
            while (true) {
                long requestedNs = System.nanoTime();
                String tip = String.valueOf(daemon.awaitBlock(LONG_POLL_TIMEOUT).orElse(null));
                long now = System.nanoTime();
                if (now - requestedNs < LONG_POLL_TIMEOUT.toNanos()) { // Otherwise the call merely timed out.
                    announcedNs.putIfAbsent(tip, now);
                }
            }
        } catch (NodeException e) {
            failure = e;
        }
    }

    /** Returns the job broadcasts for the blocks that the daemon has announced to this process. */
    private Map<String, Broadcast> announcedBroadcasts(LoadRun run) {
        Map<String, Broadcast> broadcasts = run.fanouts();
        broadcasts.keySet().retainAll(announcedNs.keySet());
        return broadcasts;
    }

    private void measure(CoinRpc daemon, LoadRun run, BenchResult report) {
        run.connect();
        Threads.of("tips", () -> listen(daemon)).start();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (failure == null && announcedBroadcasts(run).size() < blocks && System.nanoTime() - endNs < 0) {
            Waits.millis(POLL_INTERVAL_MILLIS);
        }
        if (failure != null) {
            throw new IllegalStateException("--node: " + failure.getMessage(), failure);
        }
        run.requireConnections();
        Map<String, Broadcast> measured = announcedBroadcasts(run);
        if (measured.isEmpty()) {
            throw new IllegalStateException("no new block reached both the daemon and the server's miners in " + seconds
                    + " s. Does the server use this daemon?");
        }
        LatencyHistogram first = new LatencyHistogram();
        LatencyHistogram last = new LatencyHistogram();
        measured.forEach((block, broadcast) -> {
            // The server may learn of the block a moment before this process does.
            long tipNs = Objects.requireNonNull(announcedNs.get(block));
            first.add(broadcast.firstNs() - tipNs, 1);
            last.add(broadcast.lastNs() - tipNs, 1);
        });
        report.number("tipToFirstMinerMicros", first.toJson());
        report.number("tipToLastMinerMicros", last.toJson());
    }
}
