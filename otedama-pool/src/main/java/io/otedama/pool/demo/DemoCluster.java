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
    static final int LEAST = 3;
    static final int MOST = 7;

    private static final long MILLIS_PER_BLOCK = 2_400;

    private final int count;
    private final @Nullable String payout;

    private final List<DemoClusterNode> members = new ArrayList<>();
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
        DemoChainParameters terms = terms(null, settings.miners());
        try (DemoChain chain = new DemoChain(settings, terms, gate)) {
            PoolSettings pool = settings.on(chain, terms).build();
            members.addAll(DemoClusterNode.group(
                    home,
                    count,
                    name -> "127.0.0.1",
                    place -> text(pool, settings.forPool(place).pool(), chain),
                    this::onLine));
            members.forEach(member -> announce(member, member.start()));
            try {
                mine(chain);
            } finally {
                output.endLive();
                gate.close();
                closeMiners();
            }
            lastLine(chain.blocks(), accepted, rejected, chain.paid());
            return ExitCode.OK;
        } finally {
            members.forEach(DemoClusterNode::end);
            members.forEach(DemoClusterNode::awaitEnd);
        }
    }

    private String text(PoolSettings pool, PoolSettings own, DemoChain chain) {
        Difficulty fixed = pool.difficulty().fixed();
        HttpPort http = own.http();
        return "nodes: '" + chain.daemon.server().url() + "'\naddress: " + chain.address + "\nalgorithm: "
                + settings.algorithm().name()
                + "\nlisten: " + ListenAddress.show(own.listen(), own.listen().getPort())
                + "\nhttp: "
                + (http == null
                        ? "off"
                        : ListenAddress.show(http.listen(), http.listen().getPort()))
                + "\ndifficulty: "
                + (fixed == null
                        ? "{ start: " + pool.difficulty().vardiff().startDifficulty() + ", interval: 1 }"
                        : fixed)
                + (payout == null
                        ? "\n"
                        : "\npayout: '" + payout + "'\nwallet: '"
                                + chain.daemon.server().url() + "'\npayments: { interval: 0, confirmations: 1 }\n");
    }

    private void announce(DemoClusterNode member, long process) {
        output.contract("member " + member.name() + ": process=" + process);
    }

    /** Handles a line of a node's standard output. Called on that node's reader thread. */
    private void onLine(DemoClusterNode member, String line) {
        if (line.startsWith(DemoClusterNode.STRATUM)) {
            leader = ListenAddress.parse(line.substring(DemoClusterNode.STRATUM.length()));
        } else if (line.startsWith("replica: ") || line.startsWith(DemoClusterNode.HTTP)) {
            output.contract("member " + member.name() + ": " + line);
        }
    }

    private void mine(DemoChain chain) throws IOException {
        InetSocketAddress known = null;
        while (!stop.isRequested() && !chain.reached.isDone()) {
            InetSocketAddress now = leader;
            if (now != null && !now.equals(known)) {
                closeMiners();
                miners = new DemoMiners(gate, settings, "", now, null);
                miners.start();
                known = now;
            }
            for (DemoClusterNode member : members) {
                if (!member.isAlive()) {
                    announce(member, member.restart());
                }
            }
            pace.look(chain.height());
            output.live("block " + chain.height() + ", miners at " + (known == null ? "nobody yet" : known));
            DemoWaiting.await(REDRAW, stop::isRequested);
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
