package io.otedama.monero;

import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static io.otedama.monero.testkit.MoneroSamples.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Miners submit shares as fast as they can hash while the RandomX seed changes every four blocks. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class MoneroSeedChangeIT {
    private static final int MINERS = 4;
    private static final int NETWORK_DIFFICULTY = 8;
    private static final int LAST_HEIGHT = 12;

    /** The miners that have had a share accepted, by the height of its job. */
    private final Map<Integer, Set<Integer>> accepted = new ConcurrentHashMap<>();

    private final Set<String> seeds = ConcurrentHashMap.newKeySet();
    private volatile boolean done;

    @Test
    void everyMinerIsServedAtEveryHeightAndEveryAcceptedShareIsCredited(@TempDir Path directory) throws Exception {
        StratumServer server = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .build());
        ExecutorService threads = Executors.newFixedThreadPool(MINERS);
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(
                        directory,
                        NETWORK_DIFFICULTY,
                        Map.of("SEEDHASH_EPOCH_BLOCKS", "4", "SEEDHASH_EPOCH_LAG", "2"));
                Pool pool = Pool.builder()
                        .node(new MoneroFamily().node(List.of(daemon.url()), POOL))
                        .payoutAddress(POOL)
                        .payout(PayoutTerms.parse("prop"))
                        .fixedDifficulty(Difficulty.of(1))
                        .frontEnd(server)
                        .build()) {
            daemon.generate(1, POOL); // The first block has difficulty 1.
            pool.start();
            List<Future<Long>> miners = new ArrayList<>();
            for (int i = 0; i < MINERS; i++) {
                int number = i;
                miners.add(
                        threads.submit(() -> mine(number, server.localAddress().getPort(), randomX)));
            }
            try {
                while (daemon.height() < LAST_HEIGHT) {
                    int height = daemon.height() + 1;
                    await().atMost(Duration.ofMinutes(2)).until(() -> {
                        pool.snapshot(); // This throws if the ledger stalls.
                        return accepted.getOrDefault(height, Set.of()).size() == MINERS
                                || miners.stream().anyMatch(Future::isDone); // A miner's failure is reported below.
                    });
                    daemon.generate(1, POOL);
                }
            } finally {
                done = true;
            }
            long shares = 0;
            for (Future<Long> miner : miners) {
                shares += miner.get();
            }

            assertThat(seeds).hasSizeGreaterThanOrEqualTo(3);
            assertThat(pool.snapshot().creditedShares()).isEqualTo(shares);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the number of accepted shares. */
    private long mine(int number, int port, RandomX randomX) throws IOException {
        long shares = 0;
        try (RandomXMiner miner = new RandomXMiner(port, randomX)) {
            assertThat(miner.login(ALICE + ".rig" + number)).isEqualTo("OK");
            while (!done) {
                int height = miner.awaitJob(0).path("height").asInt();
                seeds.add(miner.awaitJob(0).path("seed_hash").asText());
                String verdict = miner.submit(miner.find(share -> !share.solves(NETWORK_DIFFICULTY)));
                assertThat(verdict).isIn("OK", ShareVerdict.STALE.message());
                if (verdict.equals("OK")) {
                    shares++;
                    accepted.computeIfAbsent(height, first -> ConcurrentHashMap.newKeySet())
                            .add(number);
                }
            }
        }
        return shares;
    }
}
