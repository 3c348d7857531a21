package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolSnapshot;
import io.otedama.ledger.BlockBook;
import io.otedama.node.CoreNode;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates a low-difficulty test network: every second hash of two CPU miners is a block, and a real daemon accepts as
 * many as it can. Two more chains are merge-mined. Use {@code -Dotedama.easychain.seconds=60} to run it as a
 * measurement.
 */
@Timeout(900)
@Tag(Tags.DAEMON)
class EasyLitecoinIT {
    private static final int SECONDS = Integer.getInteger("otedama.easychain.seconds", 2);
    private static final int BLOCKS_PER_SECOND = 3;

    /** Allows for the retained files of settled blocks, plus the blocks found in the last second. */
    private static final int MAX_FILES = 150;

    private static final String WALLET = "w";

    @TempDir
    private Path directory;

    private boolean peggedIn;

    @Test
    void poolMinesTheChainsBlockAtEveryHeight() throws Exception {
        Path data = directory.resolve("pool");
        try (LitecoinRegtest chain = LitecoinRegtest.start(directory.resolve("nodes"), 2);
                MergedChildren children = new MergedChildren()) {
            LitecoinNode daemon = chain.node(0);
            daemon.call("createwallet", WALLET);
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            try (Pool pool = children.addTo(
                            Pool.builder()
                                    .node(CoreNode.builder()
                                            .endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                                                    + daemon.rpcUrl().getAuthority())
                                            .build())
                                    .payoutAddress(chain.newAddress(0, WALLET))
                                    .frontEnd(stratum)
                                    .dataDirectory(data),
                            false)
                    .build()) {
                pool.start();
                long startNs = System.nanoTime();
                int port = stratum.localAddress().getPort();
                long solutions = mine(chain, children, port, startNs);
                double seconds = (System.nanoTime() - startNs) / 1e9;
                int height = daemon.height();
                await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(
                                () -> assertThat(inChain(pool.snapshot())).isEqualTo(bestChain(daemon)));
                report(pool.snapshot(), height, seconds, solutions, data.resolve("blocks"));
            }
        }
    }

    /**
     * Mines until the time is up and both the parent chain and every merged chain have grown enough, however slow the
     * host is.
     */
    private long mine(LitecoinRegtest chain, MergedChildren children, int port, long startNs) {
        try (TestMiner first = new TestMiner(port, new ScryptProofOfWork());
                TestMiner second = new TestMiner(port, new ScryptProofOfWork())) {
            first.start();
            second.start();
            await().atMost(Duration.ofSeconds(SECONDS * 100L))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> {
                        int height = chain.node(0).height();
                        pegInBeforeMweb(chain, height);
                        return System.nanoTime() - startNs
                                        >= Duration.ofSeconds(SECONDS).toNanos()
                                && height > SECONDS * BLOCKS_PER_SECOND
                                && children.minHeight() > 0;
                    });
            return first.solutions() + second.solutions();
        }
    }

    /** Without a peg-in, the daemon returns no template at MWEB activation. */
    private void pegInBeforeMweb(LitecoinRegtest chain, int height) {
        if (!peggedIn && height == LitecoinRegtest.MWEB_HEIGHT - 1) {
            chain.pegIn(0, WALLET);
            peggedIn = true;
        }
    }

    private static List<String> inChain(PoolSnapshot snapshot) {
        return snapshot.blocks().stream()
                .filter(block -> block.status() == Status.IN_CHAIN || block.status() == Status.MATURE)
                .sorted(Comparator.comparing(BlockBook.Entry::height))
                .map(block -> block.height() + " " + block.hash())
                .toList();
    }

    private static List<String> bestChain(LitecoinNode daemon) {
        return IntStream.rangeClosed(1, daemon.height())
                .mapToObj(height ->
                        height + " " + daemon.call("getblockhash", height).asText())
                .toList();
    }

    private static void report(PoolSnapshot snapshot, int height, double seconds, long solutions, Path blocks)
            throws IOException {
        long orphans = snapshot.blocks().stream()
                .filter(block -> block.status() == Status.ORPHANED)
                .count();
        try (Stream<Path> files = Files.list(blocks)) {
            List<Path> kept = files.toList();
            long bytes = kept.stream().mapToLong(file -> file.toFile().length()).sum();
            System.out.printf(
                    "%d blocks in %.1f s (%.1f a second) of %d solutions, %d orphans, %d files with %d bytes in"
                            + " blocks%n",
                    height, seconds, height / seconds, solutions, orphans, kept.size(), bytes);
            assertThat(kept).hasSizeLessThan(MAX_FILES);
        }
    }
}
