package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real daemons disagree about which blocks are valid while miners work. The third daemon is only a peer. */
@Timeout(600)
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class SplitDaemonsIT {
    private static final int BLOCKS_BEFORE_SPLIT = 20;
    private static final String WALLET = "w";

    @TempDir
    private Path directory;

    @Test
    void minersStayOnTheMostWorkBranchAndTheForkedDaemonIsReported() throws Exception {
        try (LitecoinRegtest chain = LitecoinRegtest.start(directory.resolve("nodes"), 3)) {
            LitecoinNode better = chain.node(0);
            LitecoinNode other = chain.node(1);
            other.call("createwallet", WALLET);
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            try (Pool pool = pool(List.of(better, other), chain.newAddress(1, WALLET), stratum)) {
                pool.start();
                try (StepMiner miner = new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork())) {
                    split(chain, miner);
                    miner.mine(2);
                    await().atMost(Duration.ofMinutes(5))
                            .untilAsserted(() ->
                                    assertThat(part(pool, other).detail()).contains("branch with more work invalid"));
                    assertThat(part(pool, better).status()).isEqualTo(Status.UP);
                    restartBetterDaemon(chain, pool);
                    miner.mine(2);
                    await().atMost(Duration.ofMinutes(5)).until(() -> better.height() == BLOCKS_BEFORE_SPLIT + 4);
                    assertThat(better.tip())
                            .isEqualTo(
                                    miner.found().get(BLOCKS_BEFORE_SPLIT + 3).toString());
                }
            }
        }
    }

    private static void split(LitecoinRegtest chain, StepMiner miner) throws Exception {
        miner.mine(BLOCKS_BEFORE_SPLIT);
        await().atMost(Duration.ofMinutes(5)).until(() -> chain.node(0).height() == BLOCKS_BEFORE_SPLIT);
        chain.awaitSameTip();
        LitecoinNode other = chain.node(1);
        other.call("invalidateblock", miner.found().get(BLOCKS_BEFORE_SPLIT - 3).toString());
        chain.mine(1, WALLET, 1);
        assertThat(other.height()).isEqualTo(BLOCKS_BEFORE_SPLIT - 2);
    }

    /** Stops the daemon with the better chain for a while. Miners keep its job, whatever the other daemon builds. */
    private static void restartBetterDaemon(LitecoinRegtest chain, Pool pool) throws Exception {
        LitecoinNode better = chain.node(0);
        better.stop();
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(node(pool).detail())
                        // Whether it still has a peer is a matter of timing.
                        .containsAnyOf("offers an outdated template", "has no peers yet"));
        chain.mine(1, WALLET, 1);
        await().during(Duration.ofSeconds(5))
                .atMost(Duration.ofMinutes(5))
                .until(() -> pool.snapshot().job().height() == BLOCKS_BEFORE_SPLIT + 3);
        better.launch();
        better.awaitReady();
        // Connect to the third daemon, because the forked one rejects this peer.
        better.call("addnode", chain.node(2).peerAddress(), "onetry");
    }

    private static Pool pool(List<LitecoinNode> daemons, String address, StratumServer stratum) {
        CoreNodeBuilder nodes = CoreNode.builder();
        daemons.forEach(node -> nodes.endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                + node.rpcUrl().getAuthority()));
        return Pool.builder()
                .node(nodes.build())
                .payoutAddress(address)
                .frontEnd(stratum)
                .build();
    }

    private static ComponentHealth node(Pool pool) {
        return pool.health().components().stream()
                .filter(component -> component.component().equals("node"))
                .findFirst()
                .orElseThrow();
    }

    private static ComponentHealth part(Pool pool, LitecoinNode daemon) {
        return node(pool).parts().stream()
                .filter(part -> part.component().equals(daemon.rpcUrl().getAuthority()))
                .findFirst()
                .orElseThrow();
    }
}
