package io.otedama.monero;

import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static io.otedama.monero.testkit.MoneroSamples.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.otedama.CoinOutlook.BlockValue;
import io.otedama.OfflineLedger;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.job.FollowerConfig;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.monero.testkit.RandomXMiner.Share;
import io.otedama.payout.PayoutTerms;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what {@code fpps} credits for shares on an old and a new job with the templates of a real daemon. */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class MoneroFppsIT {
    private static final int NETWORK_DIFFICULTY = 2;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final StratumServer server = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .build());

    @Test
    void eachShareIsPaidForTheFeesOfItsOwnJob(@TempDir Path directory) throws Exception {
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(directory.resolve("daemon"), NETWORK_DIFFICULTY, Map.of());
                MoneroWalletRpc wallet = new MoneroWalletRpc(directory.resolve("wallet"), daemon);
                Pool pool = pool(daemon)) {
            daemon.generate(90, wallet.address()); // Enough unlocked outputs for a ring.
            long oldValue = templateValue(daemon);
            pool.start();
            try (RandomXMiner early = miner(randomX, daemon)) {
                Share onOldJob = early.find(share -> !share.solves(NETWORK_DIFFICULTY));
                wallet.call("refresh", Map.of());
                long fee = wallet.call(
                                "transfer",
                                Map.of("destinations", List.of(Map.of("address", POOL, "amount", 1_000_000))))
                        .required("fee")
                        .asLong();
                assertThat(fee).isPositive();
                await().atMost(TIMEOUT).until(() -> templateValue(daemon) == oldValue + fee);
                awaitJobsWorth(pool, oldValue + fee);
                try (RandomXMiner late = miner(randomX, daemon)) {
                    assertThat(late.submit(late.find(share -> !share.solves(NETWORK_DIFFICULTY))))
                            .isEqualTo("OK");
                }
                assertThat(early.submit(onOldJob)).isEqualTo("OK");
                daemon.generate(1, POOL);

                long expected = (2 * oldValue + fee) * 98 / 100 / NETWORK_DIFFICULTY;
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(payable(pool)).isCloseTo(expected, within(1L)));
            }
        }
    }

    private Pool pool(Monerod daemon) {
        return Pool.builder()
                .node(new MoneroFamily().node(List.of(daemon.url()), POOL))
                .payoutAddress(POOL)
                .payout(PayoutTerms.parse("fpps:fee=2%,reserve=1000000000000000"))
                .manualPayments(true)
                .fixedDifficulty(Difficulty.of(1))
                .follower(new FollowerConfig(Duration.ofSeconds(5)))
                .frontEnd(server)
                .build();
    }

    private RandomXMiner miner(RandomX randomX, Monerod daemon) throws Exception {
        RandomXMiner miner = new RandomXMiner(server.localAddress().getPort(), randomX);
        assertThat(miner.login(ALICE)).isEqualTo("OK");
        miner.awaitJob(daemon.height() + 1);
        return miner;
    }

    private static long templateValue(Monerod daemon) {
        return daemon.call("get_block_template", Map.of("wallet_address", POOL, "reserve_size", 8))
                .required("expected_reward")
                .asLong();
    }

    /** The outlook changes just before a job is sent, so this also waits until later jobs have followed that one. */
    private static void awaitJobsWorth(Pool pool, long value) {
        await().atMost(TIMEOUT).until(() -> {
            BlockValue current = Objects.requireNonNull(pool.outlooks().get(0).value());
            return current.subsidy() + current.fees() == value;
        });
        long newest = newestJob(pool);
        await().atMost(TIMEOUT).until(() -> newestJob(pool) >= newest + 2);
    }

    private static long newestJob(Pool pool) {
        return Objects.requireNonNull(pool.snapshot().job()).number();
    }

    private static long payable(Pool pool) {
        return pool.coins()
                .get(0)
                .balance(ALICE)
                .map(OfflineLedger.Balance::payable)
                .orElse(0L);
    }
}
