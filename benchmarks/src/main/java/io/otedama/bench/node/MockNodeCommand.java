package io.otedama.bench.node;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.ResultOutput;
import io.otedama.bench.run.ServingCommand;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mock-node} command: serves block templates until it is stopped. */
@Command(
        name = "mock-node",
        description = "A mock Bitcoin Core on loopback, from which any pool can fetch block templates. Accepts"
                + " every block.",
        footer = {
            "",
            "Prints 'mock-node: listening on HOST:PORT', after 'mock-node: zmq at URL' with --zmq. Stops on SIGINT and SIGTERM."
        })
public final class MockNodeCommand extends ServingCommand {
    private static final int MAX_ARRIVALS_PER_SECOND = 1_000;

    /** The chains that the mock node can simulate. */
    enum Chain {
        MAIN,
        REGTEST
    }

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:18332",
            converter = LoopbackAddress.class,
            description = "loopback address to listen on; port 0 picks a free one")
    private InetSocketAddress listen = new InetSocketAddress(0);

    @Option(names = "--chain", description = "${COMPLETION-CANDIDATES}")
    private Chain chain = Chain.MAIN;

    @Option(names = "--transactions", description = "transactions per template, 0 to 5000")
    private int transactions = 2000;

    @Option(
            names = "--arrivals",
            paramLabel = "PER_SECOND",
            description = "new transactions that enter the template, 0 to 1000; 0: it changes only with a new block")
    private int arrivalsPerSecond = 0;

    @Option(
            names = "--zmq",
            paramLabel = "HOST:PORT",
            converter = LoopbackAddress.class,
            description = "loopback address on which to announce new blocks over ZMQ; port 0 picks a free one")
    private @Nullable InetSocketAddress zmq;

    @Option(
            names = "--block-every",
            paramLabel = "SECONDS",
            description = "interval between automatic new blocks; 0: never")
    private double blockEverySeconds = 0;

    @Option(names = "--difficulty", paramLabel = "DECIMAL", description = "network difficulty (default 1)")
    private @Nullable String difficulty;

    @Option(
            names = "--bits",
            paramLabel = "HEX",
            description = "compact target of the network, instead of --difficulty")
    private @Nullable String bits;

    @Option(
            names = "--accept-blocks",
            arity = "1",
            description = "whether a block submitted on the tip becomes the new tip")
    private boolean acceptBlocks = true;

    @Option(names = "--seed", description = "random seed for the transactions")
    private long seed = 1;

    @Override
    protected String start() throws IOException {
        Network network = chain == Chain.MAIN ? Network.BITCOIN : Network.BITCOIN_REGTEST;
        Duration blockEvery = Duration.ofNanos(Math.round(blockEverySeconds * 1e9));
        MockNodeConfig config =
                new MockNodeConfig(listen, network, transactions, blockEvery, compactTarget(), acceptBlocks, seed, 0);
        ResultOutput.requireRange("--arrivals", arrivalsPerSecond, 0, MAX_ARRIVALS_PER_SECOND);
        MockNode node = new MockNode(config);
        if (arrivalsPerSecond > 0) {
            node.admitTransactions(arrivalsPerSecond);
        }
        if (zmq != null) {
            announce("zmq at " + node.publishBlocks(zmq));
        }
        return listen.getHostString() + ":" + node.port();
    }

    private int compactTarget() {
        if (bits != null && difficulty != null) {
            throw new IllegalArgumentException("--bits and --difficulty both set the network target; give one of them");
        }
        if (difficulty != null) {
            return Difficulty.of(difficulty).toTarget(1).toCompact();
        }
        if (bits == null) {
            return MockNodeConfig.DIFFICULTY_1_BITS;
        }
        if (!bits.matches("[0-9a-fA-F]{8}")) {
            throw new IllegalArgumentException("--bits must be 8 hex digits such as 1d00ffff, found '" + bits + "'");
        }
        return Integer.parseUnsignedInt(bits, 16);
    }
}
