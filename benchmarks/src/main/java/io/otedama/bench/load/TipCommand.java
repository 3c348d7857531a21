package io.otedama.bench.load;

import io.otedama.bench.load.FanoutLog.Wave;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Waits;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.node.rpc.NodeEndpoint;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/**
 * How long miners go on with old work after a new block.
 *
 * <pre>
 *   daemon --waitfornewblock--&gt; TipLog: when it named the block --+
 *      |                                                           +--&gt; from the daemon's word to the first and the last miner
 *      +--&gt; pool --work on that block--&gt; LoadRun: idle miners ----+
 * </pre>
 */
@Command(
        name = "tip",
        description = "Time from a daemon's new block until the last miner of a Stratum server has work on it.")
public final class TipCommand extends LoadingCommand {
    /** Seldom: whoever looks disturbs the miners. */
    private static final long LOOK_MILLIS = 100;

    private static final long LONGEST_NS = TimeUnit.HOURS.toNanos(1);

    @Option(
            names = "--node",
            paramLabel = "URL",
            required = true,
            showDefaultValue = Visibility.NEVER,
            description = "The daemon that gives the server its work: http://USER:PASSWORD@HOST:PORT.")
    private String node = "";

    @Option(names = "--blocks", paramLabel = "N", description = "So many new blocks are waited for.")
    private int blocks = 20;

    @Option(names = "--seconds", paramLabel = "S", description = "Ends after so long in any case.")
    private int seconds = 600;

    @Override
    public Integer call() throws IOException {
        output.require("--blocks", blocks, 1, 10_000);
        output.require("--seconds", seconds, 1, LoadPlan.MAX_SECONDS);
        NodeEndpoint daemon = daemon();
        LoadPlan plan = plan("");
        try (TipLog tips = new TipLog(daemon)) {
            load(plan, (run, report) -> measure(tips, run, report), output.out()::println);
        }
        return 0;
    }

    private NodeEndpoint daemon() {
        try {
            return NodeEndpoint.parse(node);
        } catch (ConfigurationException e) {
            ConfigProblem problem = e.problems().get(0);
            throw output.wrong("--node: " + problem.problem() + ". " + problem.remedy());
        }
    }

    private void measure(TipLog tips, LoadRun run, BenchResult report) {
        run.connect();
        tips.start();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!tips.isOver() && tips.among(run.fanouts()).size() < blocks && System.nanoTime() - endNs < 0) {
            Waits.millis(LOOK_MILLIS);
        }
        tips.requireNode();
        run.requireConnections();
        Map<Long, Wave> measured = tips.among(run.fanouts());
        if (measured.isEmpty()) {
            throw new IllegalStateException("no new block came in " + seconds
                    + " s that both the daemon and the server's miners heard of. Does the server use this daemon?");
        }
        Histogram first = new Histogram(LONGEST_NS, 3);
        Histogram last = new Histogram(LONGEST_NS, 3);
        measured.forEach((toldNs, wave) -> {
            first.recordValue(between(toldNs, wave.firstNs()));
            last.recordValue(between(toldNs, wave.lastNs()));
        });
        report.number("tipToFirstMinerMicros", LoadReport.quantiles(first));
        report.number("tipToLastMinerMicros", LoadReport.quantiles(last));
    }

    /** A server may hear of the block a moment before we do. */
    private static long between(long toldNs, long arrivedNs) {
        return Math.min(LONGEST_NS, Math.max(0, arrivedNs - toldNs));
    }
}
