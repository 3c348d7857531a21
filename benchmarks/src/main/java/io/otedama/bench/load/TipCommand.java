package io.otedama.bench.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/**
 * Measures how long miners keep working on the old tip after a new block.
 *
 * <p>The command learns of each new block from the daemon's {@code waitfornewblock} call, and keeps idle miners
 * connected to the pool. It reports the time from the return of that call until the first and the last miner have
 * received a job that builds on the new block, and until the last has one with transactions, which earns fees.
 */
@Command(
        name = "tip",
        description = "Time from a daemon's new block until the last miner of a Stratum server has a job on it.")
public final class TipCommand extends LoadingCommand {
    /** Polls rarely, because each poll runs on the miners' event loops and disturbs them. */
    private static final long POLL_INTERVAL_MILLIS = 100;

    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(5);

    /** How long the last block's job with transactions may follow its first job. */
    private static final Duration TRANSACTIONS_TIMEOUT = Duration.ofSeconds(5);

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
        report.number("tipToFirstMinerMicros", sinceAnnounced(measured, Broadcast::firstNs));
        report.number("tipToLastMinerMicros", sinceAnnounced(measured, Broadcast::lastNs));
        Map<String, Broadcast> withTransactions = awaitTransactions(run, measured.keySet());
        if (!withTransactions.isEmpty()) {
            report.number("tipToLastMinerWithTransactionsMicros", sinceAnnounced(withTransactions, Broadcast::lastNs));
        }
    }

    /** Returns the first jobs with transactions on these blocks. A block has none if the mempool was empty. */
    private static Map<String, Broadcast> awaitTransactions(LoadRun run, Set<String> blocks) {
        long endNs = System.nanoTime() + TRANSACTIONS_TIMEOUT.toNanos();
        while (!run.fanoutsWithTransactions().keySet().containsAll(blocks) && System.nanoTime() - endNs < 0) {
            Waits.millis(POLL_INTERVAL_MILLIS);
        }
        Map<String, Broadcast> broadcasts = run.fanoutsWithTransactions();
        broadcasts.keySet().retainAll(blocks);
        return broadcasts;
    }

    private ObjectNode sinceAnnounced(Map<String, Broadcast> broadcasts, ToLongFunction<Broadcast> receivedNs) {
        LatencyHistogram delays = new LatencyHistogram();
        // The server may learn of the block a moment before this process does.
        broadcasts.forEach((block, broadcast) ->
                delays.add(receivedNs.applyAsLong(broadcast) - Objects.requireNonNull(announcedNs.get(block)), 1));
        return delays.toJson();
    }
}
