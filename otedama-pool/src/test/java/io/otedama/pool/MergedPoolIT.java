package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.V2StepMiner.Kind;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * One pool mines three chains. Miners of both protocols find blocks on each, and a daemon outage affects only its own
 * chain.
 */
@Timeout(600)
@Tag(Tags.SLOW)
class MergedPoolIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void parentChainMinersFindBlocksOnTwoMergedChains() throws Exception {
        AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
        RegtestChain parent = RegtestChain.builder()
                .network(Network.LITECOIN_REGTEST)
                .proofOfWork(new ScryptProofOfWork())
                .build();
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .sv2(Sv2Config.of(authority))
                .build());
        try (RegtestServer node = RegtestServer.start(parent);
                MergedChildren children = new MergedChildren();
                Pool pool = children.addTo(
                                RegtestPool.builder(node.url(), "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn", stratum), false)
                        .build()) {
            pool.start();
            int port = stratum.localAddress().getPort();
            // This runs first, because its steps must not be disturbed by another miner.
            mineOverV2(pool, port, authority, children, parent);
            try (TestMiner miner = new TestMiner(port, new ScryptProofOfWork())) {
                miner.start();
                await().atMost(TIMEOUT).until(() -> children.minHeight() >= 8);
                assertThat(mergedHealth(pool).status()).isEqualTo(Status.UP);
                loseOneDaemon(pool, children, parent);
            }
        }
    }

    private static void loseOneDaemon(Pool pool, MergedChildren children, RegtestChain parent) {
        children.stopDaemon(98);
        await().atMost(TIMEOUT).until(() -> mergedHealth(pool).status() == Status.DEGRADED);
        int otherHeight = children.height(63);
        int parentHeight = parent.height();
        await().atMost(TIMEOUT).until(() -> children.height(63) > otherHeight && parent.height() > parentHeight);

        int before = children.height(98);
        children.startDaemon(98);
        await().atMost(TIMEOUT).until(() -> children.height(98) > before);
    }

    private static void mineOverV2(
            Pool pool, int port, AuthorityKeyPair authority, MergedChildren children, RegtestChain parent)
            throws Exception {
        int found = 0;
        // A job that the miner declares itself commits to no merged chain.
        for (Kind kind : List.of(Kind.STANDARD, Kind.EXTENDED, Kind.GROUP)) {
            int blocks = found;
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(parent.height()).as("before %s", kind).isEqualTo(blocks);
                assertThat(Objects.requireNonNull(pool.snapshot().job()).previousBlock())
                        .isEqualTo(parent.tip().hash());
            });
            int before = children.minHeight();
            try (V2StepMiner miner = new V2StepMiner(port, authority.publicKey(), new ScryptProofOfWork(), kind)) {
                await().atMost(TIMEOUT).until(() -> {
                    miner.mine(1);
                    return children.minHeight() > before;
                });
                found += miner.found().size();
            }
        }
    }

    private static ComponentHealth mergedHealth(Pool pool) {
        return pool.health().components().stream()
                .filter(part -> part.component().equals("merged"))
                .findFirst()
                .orElseThrow();
    }
}
