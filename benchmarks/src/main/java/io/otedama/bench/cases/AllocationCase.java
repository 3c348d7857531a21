package io.otedama.bench.cases;

import com.sun.management.ThreadMXBean;
import io.otedama.bench.load.LoadPlan;
import io.otedama.bench.load.LoadRun;
import io.otedama.bench.load.Measurement;
import io.otedama.bench.load.Pace;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.transport.StratumLimits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the bytes that the pool's threads allocate per accepted share, from decoding to the response, with a file
 * journal. A real pool and the load generator run in one process and are told apart by thread name.
 */
@Command(
        name = "allocation",
        description = "Bytes that a pool allocates per accepted share, from decoding to the response.")
public final class AllocationCase extends CaseCommand {
    private static final int UNLIMITED = 1_000_000_000;
    private static final int TRANSACTIONS = 2_000;

    /**
     * More shares per second than two cores can process. The duplicate filter is presized for this rate, because its
     * growth is not what is being measured.
     */
    private static final int MAX_SHARES_PER_SECOND = 350_000;

    private static final int SHARES_PER_BLOCK = 1 << 28;

    /** A longer run would exceed the limit of shares per block. */
    private static final int MAX_SECONDS = SHARES_PER_BLOCK / (2 * MAX_SHARES_PER_SECOND);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Option(names = "--seconds", description = "seconds to measure, after an equally long warm-up")
    private int seconds = 10;

    @Override
    @SuppressWarnings("try") // The pool only needs to be running.
    BenchResult run() throws IOException {
        output.require("--seconds", seconds, 1, MAX_SECONDS);
        StratumServer server = new StratumServer(MeasuredPool.server()
                .limits(StratumLimits.builder()
                        .maxRequestsPerSecond(UNLIMITED)
                        .requestBurst(UNLIMITED)
                        .build())
                .build());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN, TRANSACTIONS);
        PipelineConfig pipeline = PipelineConfig.forCores(Runtime.getRuntime().availableProcessors())
                .withDuplicates(2 * seconds * MAX_SHARES_PER_SECOND, SHARES_PER_BLOCK);
        try (ScratchDirectory data = new ScratchDirectory(null);
                MeasuredPool pool = new MeasuredPool(
                        chain, server, Difficulty.MIN, settings -> data.configure(settings.pipeline(pipeline)))) {
            return measure(server.localAddress());
        }
    }

    private BenchResult measure(InetSocketAddress server) {
        LoadPlan plan = LoadPlan.parse(
                "--server=127.0.0.1:" + server.getPort() + " --connections=50 --depth=8 --source-addresses=0 --ramp=0");
        try (LoadRun run = new LoadRun(plan)) {
            run.connect();
            run.measure(Pace.MAX, seconds);
            long before = allocatedByThePool();
            Measurement measured = run.measure(Pace.MAX, seconds);
            long bytes = allocatedByThePool() - before;
            run.drain();
            return new BenchResult("allocation")
                    .parameter("seconds", seconds)
                    .number("accepted", measured.accepted())
                    .number("poolBytes", bytes)
                    .number("poolBytesPerShare", (double) bytes / measured.accepted());
        }
    }

    /** Returns the bytes that the event loops and the pipeline have allocated so far. */
    private static long allocatedByThePool() {
        long sum = 0;
        for (long id : THREADS.getAllThreadIds()) {
            var thread = THREADS.getThreadInfo(id);
            String name = thread == null ? "" : thread.getThreadName();
            if (name.startsWith("stratum-loop") || name.startsWith("otedama-pipeline")) {
                sum += Math.max(0, THREADS.getThreadAllocatedBytes(id));
            }
        }
        return sum;
    }
}
