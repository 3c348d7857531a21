package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.p2p.Federation;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two pairs of Litecoin Core daemons are disconnected from each other. The federation of their pools relays a long
 * backlog and new blocks, including the first MWEB block.
 */
@Timeout(600)
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class LitecoinFederationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String WALLET = "w";

    /** The number of blocks that both pairs start with. The remainder is enough to test catching up. */
    private static final int COMMON_BLOCKS = 300;

    @TempDir
    private Path directory;

    @Test
    void federationRelaysBlocksBetweenDisconnectedNetworks() throws Exception {
        try (LitecoinRegtest left = LitecoinRegtest.start(directory.resolve("left"), 2);
                LitecoinRegtest right = LitecoinRegtest.start(directory.resolve("right"), 2)) {
            left.fundedWallet(0, WALLET);
            left.mine(0, WALLET, LitecoinRegtest.MWEB_HEIGHT - 1 - left.node(0).height());
            copy(left, right, COMMON_BLOCKS);
            left.pegIn(0, WALLET); // Without this there is no template on top of the last block before MWEB activation.

            String address = left.newAddress(0, WALLET);
            StratumServer leftPort = stratumServer();
            StratumServer rightPort = stratumServer();
            Federation first = listening();
            try (Pool one = pool(left, address, leftPort, first)) {
                one.start();
                try (Pool other = pool(right, address, rightPort, dialling(first))) {
                    other.start();
                    awaitEqual(left, right, LitecoinRegtest.MWEB_HEIGHT - 1);
                    mine(one, left, leftPort);
                    awaitEqual(left, right, LitecoinRegtest.MWEB_HEIGHT);
                    mine(other, right, rightPort);
                    awaitEqual(left, right, LitecoinRegtest.MWEB_HEIGHT + 1);
                }
            }
        }
    }

    /** Every block that a daemon lacks comes from the other pair, without failed attempts. */
    @Test
    void daemonReceivesMissingBlocksThroughTheFederation() throws Exception {
        try (LitecoinRegtest left = LitecoinRegtest.start(directory.resolve("left"), 2);
                LitecoinRegtest right = LitecoinRegtest.start(directory.resolve("right"), 2, "-debug=rpc")) {
            left.fundedWallet(0, WALLET);
            copy(left, right, left.node(0).height());
            String address = left.newAddress(0, WALLET);
            Federation first = listening();
            try (Pool one = pool(left, address, stratumServer(), first)) {
                one.start();
                submitOnlyHeaders(left, right, 12);
                try (Pool other = pool(right, address, stratumServer(), dialling(first))) {
                    other.start();
                    awaitEqual(left, right, left.node(0).height());
                    assertCatchUpAfterKill(left, right);
                    assertCatchUpAfterInvalidation(left, right);
                }
            }
        }
    }

    /** Mines blocks on the left pair and gives the right pair only their headers. */
    private static void submitOnlyHeaders(LitecoinRegtest left, LitecoinRegtest right, int blocks) {
        for (String hash : left.mine(0, WALLET, blocks)) {
            String header = left.node(0).call("getblockheader", hash, false).asText();
            right.nodes().forEach(node -> node.call("submitheader", header));
        }
        left.awaitSameTip();
        assertThat(right.node(0).height()).isEqualTo(left.node(0).height() - blocks);
    }

    /**
     * Both daemons restart without the blocks that they had not flushed, and must catch up although no new block is
     * found.
     */
    private static void assertCatchUpAfterKill(LitecoinRegtest left, LitecoinRegtest right) {
        int height = right.node(0).height();
        right.nodes().forEach(LitecoinNode::kill);
        right.restart(0);
        right.restart(1);
        awaitEqual(left, right, height);
    }

    /**
     * An operator invalidates a block and later reconsiders it. The other pair mines more blocks in between, and none
     * afterwards.
     */
    private static void assertCatchUpAfterInvalidation(LitecoinRegtest left, LitecoinRegtest right) {
        String invalidated = left.mine(0, WALLET, 1).get(0);
        awaitEqual(left, right, left.node(0).height());
        right.nodes().forEach(node -> node.call("invalidateblock", invalidated));
        for (int i = 0; i < 4; i++) {
            left.mine(0, WALLET, 1);
            left.awaitSameTip();
        }
        assertThat(right.node(0).height()).isEqualTo(left.node(0).height() - 5);
        right.nodes().forEach(node -> node.call("reconsiderblock", invalidated));
        awaitEqual(left, right, left.node(0).height());
    }

    private static void copy(LitecoinRegtest left, LitecoinRegtest right, int blocks) {
        for (int height = 1; height <= blocks; height++) {
            String hash = left.node(0).call("getblockhash", height).asText();
            right.node(0)
                    .call("submitblock", left.node(0).call("getblock", hash, 0).asText());
        }
        left.awaitSameTip();
        right.awaitSameTip();
    }

    private Federation listening() throws IOException {
        return Federation.builder()
                .keyFile(directory.resolve("left.key"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(directory.resolve("right.key")))
                .build();
    }

    private Federation dialling(Federation first) throws IOException {
        return Federation.builder()
                .keyFile(directory.resolve("right.key"))
                .member(first.key() + "@127.0.0.1:"
                        + first.address().orElseThrow().getPort())
                .build();
    }

    private static StratumServer stratumServer() {
        return new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
    }

    private static Pool pool(LitecoinRegtest chain, String address, StratumServer stratum, Federation federation) {
        CoreNodeBuilder nodes = CoreNode.builder();
        chain.nodes()
                .forEach(node -> nodes.endpoint("http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                        + node.rpcUrl().getAuthority()));
        return Pool.builder()
                .node(nodes.build())
                .payoutAddress(address)
                .frontEnd(stratum)
                .relay(federation)
                .build();
    }

    /** Mines one block, first waiting for the daemon's template for the new tip. */
    private static void mine(Pool pool, LitecoinRegtest chain, StratumServer stratum) throws Exception {
        String tip = chain.node(0).tip();
        await().atMost(TIMEOUT)
                .until(() -> Objects.requireNonNull(pool.snapshot().job())
                        .previousBlock()
                        .toString()
                        .equals(tip));
        try (StepMiner miner = new StepMiner(stratum.localAddress().getPort(), new ScryptProofOfWork())) {
            miner.mine(1);
        }
    }

    /** Waits until all four daemons have the same tip, and compares that block byte for byte. */
    private static void awaitEqual(LitecoinRegtest left, LitecoinRegtest right, int height) {
        await().atMost(TIMEOUT)
                .until(() -> left.node(0).height() == height
                        && right.node(0).height() == height
                        && left.node(0).tip().equals(right.node(0).tip()));
        left.awaitSameTip();
        right.awaitSameTip();
        String tip = left.node(1).tip();
        assertThat(right.node(1).call("getblock", tip, 0))
                .isEqualTo(left.node(1).call("getblock", tip, 0));
    }
}
