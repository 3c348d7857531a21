package io.otedama.bench.cases;

import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Network;
import picocli.CommandLine.Option;

/**
 * Base class of the block latency measurements. It lets the host go idle between blocks, as it would during a real
 * block interval.
 */
abstract class BlocksCase extends CaseCommand {
    static final long TIMEOUT_SECONDS = 60;

    private static final int MAX_BLOCKS = 5_000;
    private static final int MAX_REST_MILLIS = 60_000;

    @Option(names = "--blocks", description = "blocks to measure")
    int blocks = 200;

    @Option(names = "--warm-up", description = "warm-up blocks before the measurement")
    int warmUp = 100;

    @Option(names = "--rest", paramLabel = "MILLIS", description = "pause between a new job and the next block")
    private int restMillis = 50;

    /** Validates the options and returns a chain on which every second hash is a block. */
    final MockNodeConfig chain(int transactions, int scriptBytes) {
        output.require("--transactions", transactions, 0, MockNodeConfig.MAX_TRANSACTIONS);
        output.require("--blocks", blocks, 1, MAX_BLOCKS);
        output.require("--warm-up", warmUp, 0, MAX_BLOCKS);
        output.require("--rest", restMillis, 0, MAX_REST_MILLIS);
        return MockNodeConfig.of(Network.BITCOIN_REGTEST, transactions, MockNodeConfig.REGTEST_BITS, scriptBytes);
    }

    final void rest() {
        Waits.millis(restMillis);
    }

    final BenchResult result(String name, int transactions) {
        return new BenchResult(name)
                .parameter("transactions", transactions)
                .parameter("blocks", blocks)
                .parameter("warmUp", warmUp)
                .parameter("restMillis", restMillis);
    }
}
