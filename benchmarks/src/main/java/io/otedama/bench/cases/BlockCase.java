package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.node.regtest.MockNode;
import io.otedama.node.regtest.MockNodeConfig;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * How long a found block takes from the miner to the node: a real pool with a file journal and a block archive, a miner, and
 * a mock node, over loopback in one process.
 *
 * <pre>
 *   miner: submit ... line written ........................... MockNode: first byte of submitblock read
 *          |---------------------- submitToFirstByte ----------------------------------|
 *                     |----------- writtenToFirstByte ---------------------------------|
 * </pre>
 */
@Command(
        name = "block",
        description = "Time from a miner's submit of a block to the first byte of submitblock at the node.")
public final class BlockCase extends BlocksCase {
    @Option(names = "--transactions", description = "per template")
    private int transactions = 5000;

    @Option(names = "--directory", description = "for journal and archive: the disk to measure (default: temporary)")
    private @Nullable Path directory;

    @Override
    BenchResult run() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        MockNodeConfig chain = chain(transactions);
        BlockingQueue<Long> firstBytes = new ArrayBlockingQueue<>(1_024);
        StratumServer server = new StratumServer(MeasuredPool.server().build());
        try (ScratchDirectory data = new ScratchDirectory(directory);
                MeasuredPool pool = new MeasuredPool(
                        chain,
                        (firstByteNs, blockBytes) -> firstBytes.add(firstByteNs),
                        server,
                        MeasuredPool.EVERY_HASH,
                        settings -> settings.journal(data.journal()).dataDirectory(data.path()));
                BlockFinder miner = new BlockFinder(server.localAddress());
                BareHop floor = new BareHop()) {
            return measure(pool.node, miner, firstBytes, floor);
        }
    }

    private BenchResult measure(MockNode node, BlockFinder miner, BlockingQueue<Long> firstBytes, BareHop floor)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Latencies fromSubmit = new Latencies(blocks);
        Latencies fromWritten = new Latencies(blocks);
        Latencies bare = new Latencies(blocks);
        long firstNs = 0;
        for (int i = 0; i < warmUp + blocks; i++) {
            miner.awaitWork();
            node.awaitPrepared();
            rest();
            long bareNs = floor.measure();
            rest();

            BlockFinder.Sent sent = miner.submit();
            Long firstByteNs = firstBytes.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            if (firstByteNs == null || !sent.accepted().get(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("block " + i + " did not arrive, or its share was refused");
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
}
