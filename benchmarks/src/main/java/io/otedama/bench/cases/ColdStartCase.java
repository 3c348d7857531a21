package io.otedama.bench.cases;

import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures what a new pool process does for the first time: its first share, its first new tip and its first found
 * block. A real pool sees so few tips and blocks that the JIT compiler never warms these paths, which the other
 * measurements do by repeating them. The second tip and the second block are measured for comparison.
 */
@Command(
        name = "cold-start",
        description = "Time from the start of the runnable pool to its first share, and the latency of its first new"
                + " tip and first found block.")
public final class ColdStartCase extends CaseCommand {
    /** One hash in 65,536 is a block, so that a block is found quickly but hardly ever by chance. */
    private static final int NETWORK_BITS = 0x1f00ffff;

    @Option(names = "--starts", description = "pool processes to measure, each with a new data directory")
    private int starts = 7;

    @Option(names = "--miners", description = "miners that wait for work")
    private int miners = 500;

    @Option(names = "--transactions", description = "transactions per template")
    private int transactions = 3_000;

    @Option(names = "--rest", paramLabel = "MILLIS", description = "pause before each tip and each block")
    private int restMillis = 2_000;

    @Option(names = "--setting", paramLabel = "LINE", description = "a line for pool.yaml, such as 'size: small'")
    private List<String> settings = new ArrayList<>();

    @Mixin
    private final ExamplePool.Jar pool = new ExamplePool.Jar();

    private final Map<String, Latencies> latencies = new LinkedHashMap<>();

    @Override
    BenchResult run() throws IOException, InterruptedException {
        output.require("--starts", starts, 1, 1_000);
        output.require("--miners", miners, 1, 10_000);
        output.require("--transactions", transactions, 0, MockNodeConfig.MAX_TRANSACTIONS);
        output.require("--rest", restMillis, 0, 60_000);
        Machine.checkOpenFiles("--miners", miners, output.usageErrorHandler());
        Path program = pool.require(output);
        for (int i = 0; i < starts; i++) {
            measureProcess(program);
        }
        BenchResult result = new BenchResult("cold-start")
                .parameter("starts", starts)
                .parameter("miners", miners)
                .parameter("transactions", transactions)
                .parameter("settings", String.join("; ", settings));
        latencies.forEach((name, values) -> values.report(result, name));
        return result;
    }

    private void measureProcess(Path program) throws IOException, InterruptedException {
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN, transactions, NETWORK_BITS, 0);
        try (ExamplePool example = new ExamplePool(program, null, chain, yaml())) {
            MockNode node = example.node();
            node.chain().awaitPrepared();
            long startNs = System.nanoTime();
            PoolProcess process = example.start(List.of());
            try (IdleMiners idle = new IdleMiners(process.require("stratum", BlocksCase.TIMEOUT_SECONDS))) {
                idle.growTo(1);
                add("startToFirstShare", idle.submit(ShareKind.GOOD).acceptedNs() - startNs);
                process.require("http", BlocksCase.TIMEOUT_SECONDS);
                idle.growTo(miners);
                measureTip("firstTip", node, idle);
                measureTip("secondTip", node, idle);
                measureBlock("firstBlock", node, idle);
                measureBlock("secondBlock", node, idle);
            }
        }
    }

    private String yaml() {
        return """
                listen: 127.0.0.1:0
                http: 127.0.0.1:0
                difficulty: %s
                %s
                """.formatted(MeasuredPool.EVERY_HASH, String.join("\n", settings));
    }

    private void measureTip(String name, MockNode node, IdleMiners idle) {
        rest(node);
        long[] announcedNs = new long[1];
        IdleMiners.Broadcast broadcast = idle.awaitBroadcast(() -> {
            announcedNs[0] = System.nanoTime();
            node.chain().newBlock();
        });
        add(name + "ToFirstMiner", broadcast.firstNs() - announcedNs[0]);
        add(name + "ToLastMiner", broadcast.lastNs() - announcedNs[0]);
    }

    private void measureBlock(String name, MockNode node, IdleMiners idle) throws InterruptedException {
        rest(node);
        long[] sentNs = new long[1];
        idle.awaitBroadcast(() -> sentNs[0] = idle.submit(ShareKind.BLOCK).sentNs());
        MockNode.Submission submission = node.awaitSubmission(sentNs[0]);
        add(name + "ToFirstByte", submission.firstByteNs() - sentNs[0]);
        add(name + "ToLastByte", submission.lastByteNs() - sentNs[0]);
    }

    private void rest(MockNode node) {
        node.chain().awaitPrepared();
        Waits.millis(restMillis);
    }

    private void add(String name, long nanos) {
        latencies.computeIfAbsent(name, first -> new Latencies()).add(nanos);
    }
}
