package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.node.CoreNode;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts a pool many times against an idle real daemon with four RPC threads. A call that a pool leaves pending
 * occupies a thread until a block or transaction arrives, and here none does until the pool's own block.
 */
@Timeout(600)
@Tag(Tags.DAEMON)
class QuietDaemonIT {
    private static final int RESTARTS = 50;
    private static final Duration IDLE_TIME = Duration.ofHours(6);

    /** How often a pool refreshes its template while the chain is idle. */
    private static final Duration REFRESH = Duration.ofSeconds(30);

    /**
     * At most three of the four threads may be busy, so that one is free for a block. The query that counts them adds
     * one.
     */
    private static final int MAX_BUSY = 3 + 1;

    @TempDir
    private Path directory;

    private final AtomicLong skippedNanos = new AtomicLong(); // Simulated elapsed time in nanoseconds.

    private final PoolClock clock = new PoolClock() {
        @Override
        public long nanoTime() {
            return System.nanoTime() + skippedNanos.get();
        }

        @Override
        public long epochMillis() {
            return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(skippedNanos.get());
        }
    };

    @Test
    void blockIsAcceptedAfterFiftyRestartsAndALongIdlePeriod() throws Exception {
        try (LitecoinRegtest chain = LitecoinRegtest.start(directory.resolve("nodes"), 2)) {
            LitecoinNode daemon = chain.node(0);
            daemon.call("createwallet", "w");
            String address = chain.newAddress(0, "w");
            for (int i = 0; i < RESTARTS; i++) {
                CountDownLatch work = new CountDownLatch(1);
                try (CoreNode node = node(daemon)) {
                    node.templates().subscribe(update -> work.countDown());
                    node.start();
                    assertThat(work.await(60, TimeUnit.SECONDS))
                            .as("work after start %s", i)
                            .isTrue();
                }
                assertThat(busyThreads(daemon)).isLessThanOrEqualTo(MAX_BUSY);
            }
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            CoreNode nodes = node(daemon);
            try (Pool pool = Pool.builder()
                    .node(nodes)
                    .clock(clock)
                    .payoutAddress(address)
                    .frontEnd(stratum)
                    .build()) {
                pool.start();
                simulateIdleHours(daemon, nodes);
                try (StepMiner miner = new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork())) {
                    miner.mine(1);
                    await().atMost(Duration.ofMinutes(5)).until(() -> daemon.height() == 1);
                    assertThat(daemon.tip()).isEqualTo(miner.found().get(0).toString());
                }
            }
        }
    }

    /** Makes the pool request as many templates as it would in six hours. */
    private void simulateIdleHours(LitecoinNode daemon, CoreNode node) throws InterruptedException {
        Semaphore templates = new Semaphore(0);
        node.templates().subscribe(update -> templates.release());
        for (long seconds = 0; seconds < IDLE_TIME.toSeconds(); seconds += REFRESH.toSeconds()) {
            skippedNanos.addAndGet(REFRESH.toNanos());
            templates.drainPermits();
            node.templates().refresh();
            assertThat(templates.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
            assertThat(busyThreads(daemon)).isLessThanOrEqualTo(MAX_BUSY);
        }
    }

    private CoreNode node(LitecoinNode daemon) {
        return CoreNode.builder()
                .clock(clock)
                .endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                        + daemon.rpcUrl().getAuthority())
                .build();
    }

    private static int busyThreads(LitecoinNode daemon) {
        return daemon.call("getrpcinfo").path("active_commands").size();
    }
}
