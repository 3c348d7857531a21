package io.otedama.monero;

import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static io.otedama.monero.testkit.MoneroSamples.INTEGRATED;
import static io.otedama.monero.testkit.MoneroSamples.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.event.PoolEvent;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.monero.testkit.RandomXMiner.Share;
import io.otedama.payout.PayoutTerms;
import io.otedama.security.GuardConfig;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.CoinNode;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** One pool on a real {@code monerod}. Its first daemon is unreachable, so every test also covers failover. */
@Tag(Tags.DAEMON)
class MoneroMiningIT {
    private static final int NETWORK_DIFFICULTY = 8;
    private static final List<PoolEvent> EVENTS = new CopyOnWriteArrayList<>();

    private static RandomX randomX;
    private static Monerod daemon;
    private static Pool pool;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        randomX = MoneroPrograms.randomX();
        daemon = new Monerod(
                directory, NETWORK_DIFFICULTY, Map.of("SEEDHASH_EPOCH_BLOCKS", "4", "SEEDHASH_EPOCH_LAG", "2"));
        daemon.generate(1, POOL); // The first block has difficulty 1.
        StratumServer server = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .exemptNetworks(List.of())
                .build());
        URI unreachable = URI.create("http://" + ClosedPort.address());
        pool = Pool.builder()
                .node(new MoneroFamily().node(List.of(unreachable, daemon.url()), POOL))
                .payoutAddress(POOL)
                .payout(PayoutTerms.parse("prop"))
                .manualPayments(true)
                .fixedDifficulty(Difficulty.of(2))
                .frontEnd(server)
                .guard(GuardConfig.builder().exempt(List.of()).build())
                .listener(EVENTS::add)
                .build();
        pool.start();
        port = server.localAddress().getPort();
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {pool, daemon, randomX}) {
            if (part != null) {
                part.close();
            }
        }
    }

    private static RandomXMiner miner(String user) throws IOException {
        RandomXMiner miner = new RandomXMiner(port, randomX);
        assertThat(miner.login(user)).isEqualTo("OK");
        miner.awaitJob(daemon.height() + 1);
        return miner;
    }

    private static boolean isNotBlock(Share share) {
        return !share.solves(NETWORK_DIFFICULTY);
    }

    @Test
    void blocksReachTheChainBeforeAndAfterASeedChange() throws IOException {
        try (RandomXMiner miner = miner(INTEGRATED + ".a-worker-name-that-does-not-fit")) {
            String firstSeed = miner.awaitJob(0).path("seed_hash").asText();
            mineBlock(miner);
            daemon.generate(4 + 2 - daemon.height() % 4, POOL);
            assertThat(miner.awaitJob(daemon.height() + 1).path("seed_hash").asText())
                    .isNotEqualTo(firstSeed);
            mineBlock(miner);
        }
    }

    private static void mineBlock(RandomXMiner miner) throws IOException {
        int height = daemon.height() + 1;
        assertThat(miner.submit(miner.find(share -> share.solves(NETWORK_DIFFICULTY))))
                .isEqualTo("OK");
        miner.awaitJob(height + 1);
        String hash = daemon.call("get_block_header_by_height", Map.of("height", height))
                .at("/block_header/hash")
                .asText();
        await().until(() -> EVENTS.stream()
                .anyMatch(event -> event instanceof PoolEvent.BlockFound block
                        && block.hash().toString().equals(hash)));
    }

    @Test
    void theCoinbaseValueIsWhatTheTemplatePromised() {
        long promised = daemon.call("get_block_template", Map.of("wallet_address", POOL, "reserve_size", 8))
                .path("expected_reward")
                .asLong();
        daemon.generate(1, POOL);
        Hash256 block = Hash256.ofDisplay(
                daemon.call("get_info", Map.of()).path("top_block_hash").asText());
        try (CoinNode node = new MoneroFamily().node(List.of(daemon.url()), POOL)) {
            assertThat(promised).isPositive();
            assertThat(node.chain().coinbaseValue(block)).hasValue(promised);
            assertThatThrownBy(() -> node.chain().coinbaseValue(Hash256.ZERO))
                    .as("an empty result would make the main pool trust the claim")
                    .isInstanceOf(NodeException.class);
        }
        await().until(() -> pool.snapshot().job().height() == daemon.height() + 1);
    }

    @Test
    void aPoppedBlockIsStaleOnceAnotherHasItsHeight() {
        daemon.generate(1, POOL);
        int height = daemon.height();
        Hash256 block = Hash256.ofDisplay(
                daemon.call("get_info", Map.of()).path("top_block_hash").asText());
        try (CoinNode node = new MoneroFamily().node(List.of(daemon.url()), POOL)) {
            assertThat(node.chain().find(block, height)).isEqualTo(BlockPosition.inChain(1));

            daemon.popBlocks(1);
            assertThat(node.chain().find(block, height)).isEqualTo(BlockPosition.UNKNOWN);

            daemon.generate(2, ALICE);
            assertThat(node.chain().find(block, height)).isEqualTo(BlockPosition.STALE);
        }
    }

    @Test
    void theUnreachableDaemonIsTheOnlyHealthProblem() {
        PoolHealth health = pool.health();

        assertThat(health.troubles()).extracting(Trouble::component).containsExactly("node");
        assertThat(health.hasWork()).isTrue();
    }

    @Test
    void duplicateShareIsDetectedRegardlessOfHexCase() throws IOException {
        try (RandomXMiner miner = miner(ALICE)) {
            Share share = miner.find(MoneroMiningIT::isNotBlock);
            Share upperCase = new Share(
                    share.jobId(),
                    share.nonce().toUpperCase(Locale.ROOT),
                    share.result().toUpperCase(Locale.ROOT));

            assertThat(miner.submit(share)).isEqualTo("OK");
            assertThat(miner.submit(upperCase)).isEqualTo(ShareVerdict.DUPLICATE.message());
        }
    }

    @Test
    void rejectsShareCopiedFromAnotherConnection() throws IOException {
        try (RandomXMiner honest = miner(ALICE + ".honest");
                RandomXMiner thief = miner(ALICE + ".thief")) {
            Share share = honest.find(MoneroMiningIT::isNotBlock);

            assertThat(thief.submit(share))
                    .isIn(ShareVerdict.WRONG_RESULT.message(), ShareVerdict.JOB_NOT_FOUND.message());
            assertThat(honest.submit(share)).isEqualTo("OK");
        }
    }

    @Test
    void forgedBlocksAreNeitherCreditedNorSubmittedAndEndTheConnection() throws IOException {
        long credited = pool.snapshot().creditedShares();
        int height = daemon.height();
        try (RandomXMiner forger = miner(ALICE + ".forger")) {
            String job = forger.awaitJob(0).path("job_id").asText();
            assertThatThrownBy(() -> {
                        for (int nonce = 0; nonce < 50; nonce++) {
                            assertThat(forger.submit(new Share(job, "%08x".formatted(nonce), "00".repeat(32))))
                                    .isEqualTo(ShareVerdict.WRONG_RESULT.message());
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        assertThat(pool.snapshot().creditedShares()).isEqualTo(credited);
        assertThat(daemon.height()).isEqualTo(height);
    }

    @Test
    void lowDifficultyAndStaleSharesAreRejected() throws IOException {
        try (RandomXMiner miner = miner(ALICE + ".late")) {
            Share share = miner.find(MoneroMiningIT::isNotBlock);
            assertThat(miner.submit(new Share(share.jobId(), share.nonce(), "ff".repeat(32))))
                    .isEqualTo(ShareVerdict.LOW_DIFFICULTY.message());

            daemon.generate(1, POOL);
            miner.awaitJob(daemon.height() + 1);

            assertThat(miner.submit(share)).isEqualTo(ShareVerdict.STALE.message());
        }
    }

    @Test
    void getjobReturnsTheCurrentJobHoweverOftenItIsPolled() throws IOException {
        try (RandomXMiner miner = miner(ALICE + ".poller")) {
            for (int i = 0; i < 30; i++) {
                JsonNode polled = miner.call("getjob", Map.of()).path("result");
                assertThat(polled).isEqualTo(miner.awaitJob(0));
            }
        }
    }

    @Test
    void aRejectedLoginGetsNoAdviceOnMergedMining() throws IOException {
        try (RandomXMiner miner = new RandomXMiner(port, randomX)) {
            assertThat(miner.login(ALICE + "-rig")).contains("ADDRESS.WORKER").doesNotContain("DOGE");
        }
    }

    @Test
    void aLoginThatTheProtocolRejectsIsLoggedWithoutItsPassword() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.otedama.stratum");
        Level before = logger.getLevel();
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.list = new CopyOnWriteArrayList<>();
        logged.start();
        logger.addAppender(logged);
        logger.setLevel(Level.INFO);
        try (RandomXMiner miner = new RandomXMiner(port, randomX)) {
            assertThat(miner.login(ALICE + ".0123456789abcdef.password=secret")).contains("payment ID");
        } finally {
            logger.setLevel(before);
            logger.detachAppender(logged);
        }

        assertThat(logged.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line ->
                        line.contains("refused worker '" + ALICE.substring(0, 20)) && line.contains("payment ID"))
                .noneMatch(line -> line.contains("secret"));
    }

    @Test
    void aMistypedAddressIsRejectedWithTheReason() throws IOException {
        try (RandomXMiner miner = new RandomXMiner(port, randomX)) {
            assertThat(miner.login(ALICE.substring(1))).contains("94 characters");
            assertThat(miner.request("keepalived", Map.of())).isEqualTo("KEEPALIVED");
        }
    }
}
