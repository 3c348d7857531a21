package io.otedama.pool.demo;

import io.otedama.chain.Difficulty;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.stratum.client.MinerCounts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The demo for {@code --members}: a high-availability cluster of local processes. Killing the leader shows a failover.
 *
 * <pre>
 *   DemoMiners --TCP--&gt; the cluster's leader --HTTP--&gt; DemoChain
 *                          |  the journal
 *                       the others
 * </pre>
 */
final class DemoCluster extends DemoRun {
    static final int MIN_NODES = 3;
    static final int MAX_NODES = 7;

    private static final long MILLIS_PER_BLOCK = 2_400;

    private final int count;
    private final @Nullable String payout;

    private final List<DemoClusterNode> nodes = new ArrayList<>();
    private volatile @Nullable InetSocketAddress leader;
    private @Nullable DemoMiners miners;
    private long accepted;
    private long rejected;

    /** @param payout the payout scheme as the user wrote it */
    DemoCluster(DemoSettings settings, int count, @Nullable String payout, CommandOutput output, StopSignal stop) {
        super(settings, MILLIS_PER_BLOCK, output, stop);
        this.count = count;
        this.payout = payout;
    }

    /** Runs the demo and returns the exit code. */
    int run() {
        return inTemporaryDirectory(this::run);
    }

    private int run(Path home) throws IOException {
        DemoChainParameters parameters = chainParameters(null, settings.miners());
        try (DemoChain chain = new DemoChain(settings, parameters, gate)) {
            PoolSettings pool = settings.withChain(chain, parameters).build();
            nodes.addAll(DemoClusterNode.createCluster(
                    home,
                    count,
                    name -> "127.0.0.1",
                    index -> settingsYaml(pool, settings.forPool(index).pool(), chain),
                    this::onLine));
            nodes.forEach(node -> announce(node, node.start()));
            try {
                mine(chain);
            } finally {
                output.endStatusLine();
                gate.close();
                closeMiners();
            }
            printResultLine(chain.blocks(), accepted, rejected, chain.paid());
            return ExitCode.OK;
        } finally {
            nodes.forEach(DemoClusterNode::requestStop);
            nodes.forEach(DemoClusterNode::awaitExit);
        }
    }

    private String settingsYaml(PoolSettings pool, PoolSettings nodeSettings, DemoChain chain) {
        Difficulty fixed = pool.difficulty().fixed();
        HttpPort http = nodeSettings.http();
        return "nodes: '" + chain.daemon.server().url() + "'\naddress: " + chain.address + "\nalgorithm: "
                + settings.algorithm().name()
                + "\nlisten: "
                + ListenAddress.format(
                        nodeSettings.listen(), nodeSettings.listen().getPort())
                + "\nhttp: "
                + (http == null
                        ? "off"
                        : ListenAddress.format(http.listen(), http.listen().getPort()))
                + "\ndifficulty: "
                + (fixed == null
                        ? "{ start: " + pool.difficulty().vardiff().startDifficulty() + ", interval: 1 }"
                        : fixed)
                + (payout == null
                        ? "\n"
                        : "\npayout: '" + payout + "'\nwallet: '"
                                + chain.daemon.server().url() + "'\npayments: { interval: 0, confirmations: 1 }\n");
    }

    private void announce(DemoClusterNode node, long pid) {
        output.printResult("member " + node.name() + ": process=" + pid);
    }

    /** Handles a line of a node's standard output. Called on that node's reader thread. */
    private void onLine(DemoClusterNode node, String line) {
        if (line.startsWith(DemoClusterNode.STRATUM_PREFIX)) {
            leader = ListenAddress.parse(line.substring(DemoClusterNode.STRATUM_PREFIX.length()));
        } else if (line.startsWith("replica: ") || line.startsWith(DemoClusterNode.HTTP_PREFIX)) {
            output.printResult("member " + node.name() + ": " + line);
        }
    }

    private void mine(DemoChain chain) throws IOException {
        InetSocketAddress connectedLeader = null;
        while (!stop.isRequested() && !chain.targetReached.isDone()) {
            InetSocketAddress currentLeader = leader;
            if (currentLeader != null && !currentLeader.equals(connectedLeader)) {
                closeMiners();
                miners = new DemoMiners(gate, settings, "", currentLeader, null);
                miners.start();
                connectedLeader = currentLeader;
            }
            for (DemoClusterNode node : nodes) {
                if (!node.isAlive()) {
                    announce(node, node.restart());
                }
            }
            pace.update(chain.height());
            output.showStatusLine("block " + chain.height() + ", miners at "
                    + (connectedLeader == null ? "nobody yet" : connectedLeader));
            DemoWaiting.await(REDRAW_INTERVAL, stop::isRequested);
        }
    }

    private void closeMiners() {
        if (miners != null) {
            miners.close();
            accepted += miners.sum(MinerCounts::accepted);
            rejected += miners.sum(MinerCounts::rejectedTotal);
        }
    }
}
