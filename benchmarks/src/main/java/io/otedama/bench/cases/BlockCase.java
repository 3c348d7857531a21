package io.otedama.bench.cases;

import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.internal.SafeClose;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the latency of a found block from the miner to the node. A real pool with a file journal and a block
 * archive, a miner and a mock node run in one process, over loopback.
 *
 * <p>Two times are reported, both ending when the mock node reads the first byte of {@code submitblock}:
 * {@code submitToFirstByte} starts when the miner begins to submit, and {@code writtenToFirstByte} when the miner has
 * written its line to the socket.
 */
@Command(
        name = "block",
        description = "Time from a miner's submit of a block to the first byte of submitblock at the node.")
public final class BlockCase extends BlocksCase {
    @Option(names = "--transactions", description = "transactions per template")
    private int transactions = 5000;

    @Option(
            names = "--directory",
            description = "directory for the journal and block archive, on the disk to measure (default: temporary)")
    private @Nullable Path directory;

    @Override
    BenchResult run() throws Exception {
        MockNodeConfig chain = chain(transactions, 0);

        StratumServer server = new StratumServer(MeasuredPool.server().build());
        try (ScratchDirectory data = new ScratchDirectory(directory);
                MeasuredPool pool = new MeasuredPool(chain, server, MeasuredPool.EVERY_HASH, data::configure);
                BlockFinder miner = new BlockFinder(server.localAddress());
                BareHop baseline = new BareHop()) {
            return measure(pool.node, miner, baseline);
        }
    }

    private BenchResult measure(MockNode node, BlockFinder miner, BareHop baseline) throws Exception {
        Latencies fromSubmit = new Latencies();
        Latencies fromWritten = new Latencies();
        Latencies bare = new Latencies();
        long firstNs = 0;
        for (int i = 0; i < warmUp + blocks; i++) {
            miner.awaitWork();
            node.chain().awaitPrepared();
            rest();
            long bareNs = baseline.measure();
            rest();

            BlockFinder.Sent sent = miner.submit();
            long firstByteNs = node.awaitSubmission(sent.beginNs()).firstByteNs();
            if (!sent.accepted().get(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the share that solves block " + i + " was rejected");
            }
            firstNs = i == 0 ? firstByteNs - sent.beginNs() : firstNs;
            if (i >= warmUp) {
                bare.add(bareNs);
                fromSubmit.add(firstByteNs - sent.beginNs());
                fromWritten.add(firstByteNs - sent.writtenNs());
            }
        }
        BenchResult result = result("block", transactions);
        fromSubmit.report(result, "submitToFirstByte");
        fromWritten.report(result, "writtenToFirstByte");
        bare.report(result, "bare");
        result.number("firstBlockMicros", TimeUnit.NANOSECONDS.toMicros(firstNs));
        return result;
    }

    /**
     * The baseline for block latency: a thread that reads a byte from one connection and writes it to another. Other
     * load on the host delays it as it delays the pool. Not thread-safe.
     */
    private static final class BareHop implements AutoCloseable {
        private final CountingRelay hop;
        private final Socket sender;
        private final Socket receiver;

        BareHop() throws IOException {
            try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                hop = new CountingRelay((InetSocketAddress) listener.getLocalSocketAddress());
                sender = new Socket(listener.getInetAddress(), hop.port());
                sender.setTcpNoDelay(true);
                receiver = listener.accept();
            }
        }

        /** Sends one byte through the relay and returns the elapsed time in nanoseconds. */
        long measure() throws IOException {
            long startNs = System.nanoTime();
            sender.getOutputStream().write(1);
            if (receiver.getInputStream().read() != 1) {
                throw new IOException("the thread that forwards bytes for the baseline measurement has stopped");
            }
            return System.nanoTime() - startNs;
        }

        @Override
        public void close() {
            List.of(sender, receiver, hop).forEach(SafeClose::close);
        }
    }
}
