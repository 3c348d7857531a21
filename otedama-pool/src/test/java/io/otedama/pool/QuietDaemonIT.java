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
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real daemon with its four threads for calls, no block and no transaction, and a pool that is started again and again. What a
 * pool leaves behind stays in the daemon until something happens; here nothing does, until the pool's own block.
 */
@Timeout(600)
class QuietDaemonIT {
    private static final int RESTARTS = 50;
    private static final Duration QUIET = Duration.ofHours(6);

    /** How often a pool fetches work when nothing happens. */
    private static final Duration REFRESH = Duration.ofSeconds(30);

    /** Of four threads one stays free for a block, and one answers the question how many are busy. */
    private static final int MAX_BUSY = 3 + 1;

    @TempDir
    private Path directory;

    private final AtomicLong passed = new AtomicLong(); // nanoseconds that nobody waited for

    private final PoolClock clock = new PoolClock() {
        @Override
        public long nanoTime() {
            return System.nanoTime() + passed.get();
        }

        @Override
        public long epochMillis() {
            return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(passed.get());
        }
    };

    @Test
    void afterFiftyRestartsAndAQuietWhileAFoundBlockIsTaken() throws Exception {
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
                assertThat(busy(daemon)).isLessThanOrEqualTo(MAX_BUSY);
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
                passQuietHours(daemon, nodes);
                try (StepMiner miner = new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork())) {
                    miner.mine(1);
                    await().atMost(Duration.ofMinutes(5)).until(() -> daemon.height() == 1);
                    assertThat(daemon.tip()).isEqualTo(miner.found().get(0).toString());
                }
            }
        }
    }

    /** The pool asks for work as often as in six hours. */
    private void passQuietHours(LitecoinNode daemon, CoreNode node) throws InterruptedException {
        Semaphore templates = new Semaphore(0);
        node.templates().subscribe(update -> templates.release());
        for (long seconds = 0; seconds < QUIET.toSeconds(); seconds += REFRESH.toSeconds()) {
            passed.addAndGet(REFRESH.toNanos());
            templates.drainPermits();
            node.templates().refresh();
            assertThat(templates.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
            assertThat(busy(daemon)).isLessThanOrEqualTo(MAX_BUSY);
        }
    }

    private CoreNode node(LitecoinNode daemon) {
        return CoreNode.builder()
                .clock(clock)
                .endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                        + daemon.rpcUrl().getAuthority())
                .build();
    }

    private static int busy(LitecoinNode daemon) {
        return daemon.call("getrpcinfo").path("active_commands").size();
    }
}
