package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MergedWork;
import io.otedama.spi.SubmitResult.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the adapter for nodes of merge-mined chains over HTTP, against a regtest chain that enforces their rules. */
class CoreMergedNodeTest {
    private final RegtestChain chain = newMergedChain();
    private RegtestServer first;
    private RegtestServer second;
    private CoreMergedNode node;

    private static RegtestChain newMergedChain() {
        return RegtestChain.builder()
                .network(Network.LITECOIN_REGTEST)
                .proofOfWork(new ScryptProofOfWork())
                .mergedChainId(98)
                .build();
    }

    @BeforeEach
    void start() {
        first = RegtestServer.start(chain);
        second = RegtestServer.start(chain);
        node = CoreNode.builder()
                .timing(TestNodes.FAST)
                .endpoint(first.url())
                .endpoint(second.url())
                .buildMerged();
    }

    @AfterEach
    void close() {
        node.close();
        first.close();
        second.close();
        chain.close();
    }

    private static byte[] solve(MergedWork work) {
        return AuxPowSolver.solve(work, new ScryptProofOfWork());
    }

    @Test
    void daemonThatStaysBehindItsHeadersIsReportedButStillMined() throws InterruptedException {
        ManualClock clock = new ManualClock();
        try (CoreMergedNode only =
                CoreNode.builder().clock(clock).endpoint(first.url()).buildMerged()) {
            Hash256 tip = only.work(AuxPowSolver.ADDRESS).previousBlock();
            first.fakeAnswers(
                    "getblockchaininfo", 2, "{\"blocks\": 0, \"headers\": 6, \"bestblockhash\": \"" + tip + "\"}");
            only.awaitChange(tip, Duration.ZERO);
            assertThat(only.concern()).isEmpty();

            clock.advance(Duration.ofMinutes(2));
            only.awaitChange(tip, Duration.ZERO);

            assertThat(only.concern()).contains("0 of 6 blocks");
            assertThat(only.explain(ComponentHealth.degraded("DOGE", "")).code())
                    .isEqualTo("NODE_BEHIND");
            assertThat(only.work(AuxPowSolver.ADDRESS).previousBlock()).isEqualTo(tip);

            only.awaitChange(tip, Duration.ZERO);
            assertThat(only.concern()).isEmpty();
        }
    }

    @Test
    void solvedBlockIsAddedToChain() {
        MergedWork work = node.work(AuxPowSolver.ADDRESS);
        assertThat(work.chainId()).isEqualTo(98);
        assertThat(work.height()).isEqualTo(1);
        assertThat(work.previousBlock()).isEqualTo(Network.LITECOIN_REGTEST.genesis());
        assertThat(work.coinbaseValue()).isGreaterThanOrEqualTo(5_000_000_000L);
        assertThat(node.network()).isEqualTo(Network.LITECOIN_REGTEST);
        assertThat(node.work(AuxPowSolver.ADDRESS)).isEqualTo(work);

        assertThat(node.submit(work.hash(), solve(work)).outcome()).isEqualTo(Outcome.ACCEPTED);

        assertThat(node.chain().find(work.hash())).isEqualTo(BlockPosition.inChain(1));
        RegtestBlock tip = chain.tip();
        assertThat(tip.hash()).isEqualTo(work.hash());
        assertThat(chain.submitBlock(tip.toBytes()).outcome())
                .as("a block reads as it is written")
                .isEqualTo(Outcome.DUPLICATE);
        assertThat(node.work(AuxPowSolver.ADDRESS).previousBlock()).isEqualTo(work.hash());
        assertThat(node.submit(work.hash(), solve(work)).outcome())
                .as("sent again because the answer was lost")
                .isEqualTo(Outcome.DUPLICATE);
    }

    @Test
    void outdatedDaemonIsReportedButStillUsed() {
        Network dogecoin = Network.named("dogecoin").orElseThrow();
        Map<String, Object> block = Map.of(
                "hash",
                "ab".repeat(32),
                "chainid",
                98,
                "previousblockhash",
                "cd".repeat(32),
                "height",
                5_000_000,
                "bits",
                "1a01cafe",
                "coinbasevalue",
                1_000_000_000_000L);
        try (FakeNode fake = new FakeNode(dogecoin);
                CoreMergedNode old = CoreNode.builder()
                        .endpoint(fake.url())
                        .network(dogecoin)
                        .buildMerged()) {
            fake.fault("createauxblock", request -> FakeNode.reply(request, 200, block, null));
            fake.chain().version("/Shibetoshi:1.14.6/");
            assertThat(old.work("D1").height()).isEqualTo(5_000_000);
            assertThat(old.concern()).contains("is too old for dogecoin", "Shibetoshi:1.14.9");
        }
        assertThat(node.work(AuxPowSolver.ADDRESS).height()).isEqualTo(1);
        assertThat(node.concern()).isEmpty();
    }

    @Test
    void staleBlockIsAcceptedOnSideBranch() {
        MergedWork work = node.work(AuxPowSolver.ADDRESS);
        chain.mineBlock();

        assertThat(node.submit(work.hash(), solve(work)).outcome()).isEqualTo(Outcome.ACCEPTED);
        assertThat(node.chain().find(work.hash())).isEqualTo(BlockPosition.STALE);

        node.work(AuxPowSolver.ADDRESS);
        assertThat(node.submit(work.hash(), solve(work)).reason()).isEqualTo("block hash unknown");
    }

    @Test
    void rejectsProofForAnotherBlock() {
        MergedWork work = node.work(AuxPowSolver.ADDRESS);
        MergedWork other = new MergedWork(
                Hash256.ZERO, 98, work.previousBlock(), work.height(), work.bits(), work.coinbaseValue());
        assertThat(node.submit(work.hash(), solve(other)).outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(node.submit(work.hash(), new byte[40]).reason()).contains("end of data");
        assertThat(node.submit(work.hash(), solve(work)).outcome())
                .as("the block stays good")
                .isEqualTo(Outcome.ACCEPTED);
    }

    /** The second daemon would not know the block. */
    @Test
    void blockIsSubmittedToOriginatingDaemonAfterFailover() {
        MergedWork work = node.work(AuxPowSolver.ADDRESS);
        first.failCalls("createauxblock", 1, -10, "downloading blocks...");
        assertThat(node.work(AuxPowSolver.ADDRESS).height()).isEqualTo(1);
        assertThat(node.name()).isEqualTo("127.0.0.1:" + second.port());

        assertThat(node.submit(work.hash(), solve(work)).outcome()).isEqualTo(Outcome.ACCEPTED);
        assertThat(chain.tip().hash()).isEqualTo(work.hash());
    }

    /** Covers a chain split during which the daemon with the most work restarts. */
    @Test
    void standbyOnAnotherBranchDoesNotDecideBlockStatus() {
        try (RegtestChain better = newMergedChain();
                RegtestServer preferred = RegtestServer.start(better);
                CoreMergedNode both = CoreNode.builder()
                        .timing(TestNodes.FAST)
                        .endpoint(preferred.url())
                        .endpoint(first.url())
                        .buildMerged()) {
            better.mineBlocks(3);
            Hash256 lost = chain.mineBlock(new byte[] {0x51}).hash();
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(4);
            assertThat(both.chain().find(lost)).isEqualTo(BlockPosition.UNKNOWN);

            preferred.failCalls("createauxblock", 9, -28, "Loading block index");
            preferred.failCalls("getblockheader", 9, -28, "Loading block index");
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(2);
            assertThatThrownBy(() -> both.chain().find(lost))
                    .hasMessageContaining("cannot report the status of block " + lost);
        }
    }

    /** Without the tip's chain work, every branch would look equally good. */
    @Test
    void missingHeaderDoesNotLetWeakerBranchDecideBlockStatus() {
        try (RegtestChain better = newMergedChain();
                RegtestServer preferred = RegtestServer.start(better);
                CoreMergedNode both = CoreNode.builder()
                        .timing(TestNodes.FAST)
                        .endpoint(preferred.url())
                        .endpoint(first.url())
                        .buildMerged()) {
            Stream.generate(better::mineBlock).limit(3).forEach(block -> chain.submitBlock(block.toBytes()));
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(4);
            chain.submitBlock(better.mineBlock().toBytes());
            for (int i = 0; i < 3; i++) {
                chain.invalidateTip();
            }
            Hash256 lost = chain.mineBlock(new byte[] {0x51}).hash();

            preferred.delayCalls("getblockheader", 1, Duration.ZERO); // The header of the old tip is still served.
            preferred.failCalls("getblockheader", 9, -28, "Loading block index");
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(5);
            preferred.failCalls("createauxblock", 9, -28, "Loading block index");
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(3);

            assertThatThrownBy(() -> both.chain().find(lost))
                    .hasMessageContaining("cannot report the status of block " + lost);
        }
    }

    /** The daemon's data directory was wiped, or it lost blocks when it was killed. */
    @Test
    void daemonThatReturnsFarBehindSuppliesNoWorkUntilSynced() {
        int port = first.port();
        first.close();
        try (RegtestChain emptied = newMergedChain();
                CoreMergedNode alone = CoreNode.builder()
                        .timing(TestNodes.FAST)
                        .endpoint("http://u:p@127.0.0.1:" + port)
                        .buildMerged()) {
            List<RegtestBlock> blocks =
                    Stream.generate(chain::mineBlock).limit(9).toList();
            try (RegtestServer before = RegtestServer.start(chain, "u", "p", port)) {
                assertThat(alone.work(AuxPowSolver.ADDRESS).height()).isEqualTo(10);
                assertThat(alone.name()).endsWith(":" + before.port());
            }
            try (RegtestServer after = RegtestServer.start(emptied, "u", "p", port)) {
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThatThrownBy(() -> alone.work(AuxPowSolver.ADDRESS))
                                .hasMessageContaining(after.port() + " offers an outdated template (height 1 ")
                                .hasMessageContaining("our height 10"));
                blocks.forEach(block -> emptied.submitBlock(block.toBytes()));
                await().atMost(Duration.ofSeconds(30))
                        .ignoreExceptions()
                        .until(() -> alone.work(AuxPowSolver.ADDRESS).height() == 10);
            }
        }
    }

    @Test
    void stalledDaemonIsReplacedByOneThatIsAhead() throws Exception {
        try (RegtestChain higher = newMergedChain();
                RegtestServer healthy = RegtestServer.start(higher);
                CoreMergedNode both = CoreNode.builder()
                        .timing(TestNodes.FAST)
                        .endpoint(first.url())
                        .endpoint(healthy.url())
                        .buildMerged()) {
            for (int i = 0; i < 3; i++) {
                higher.mineBlock();
            }
            MergedWork old = both.work(AuxPowSolver.ADDRESS);
            assertThat(old.height()).isEqualTo(1);
            both.awaitChange(old.previousBlock(), Duration.ZERO);
            assertThat(both.work(AuxPowSolver.ADDRESS).height()).isEqualTo(4);
        }
    }

    /**
     * After a restart the pool no longer knows which daemon created the block, and the first one may be down for a long
     * time.
     */
    @Test
    void blockFromPreviousRunReachesItsDaemonWhileAnotherIsDown() {
        first.failCalls("createauxblock", 1, -10, "downloading blocks...");
        MergedWork work = node.work(AuxPowSolver.ADDRESS);
        first.close();
        try (CoreMergedNode next = CoreNode.builder()
                .timing(TestNodes.FAST)
                .endpoint(first.url())
                .endpoint(second.url())
                .buildMerged()) {
            assertThat(next.submit(work.hash(), solve(work)).outcome()).isEqualTo(Outcome.ACCEPTED);
            assertThatThrownBy(() -> next.submit(Hash256.ZERO, solve(work)))
                    .as("the one that is away may know it")
                    .isInstanceOf(NodeException.class);
        }
    }

    @Test
    void detectsNewBlockWithAndWithoutLongPoll() throws Exception {
        for (Set<String> forbidden : Set.of(Set.<String>of(), Set.of("waitfornewblock"))) {
            first.forbid(forbidden);
            Hash256 before = node.work(AuxPowSolver.ADDRESS).previousBlock();
            CompletableFuture<Hash256> after = CompletableFuture.supplyAsync(() -> {
                try {
                    node.awaitChange(before, Duration.ofMinutes(5));
                    return chain.tip().hash();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
            Hash256 mined = chain.mineBlock().hash();
            assertThat(after.get(1, TimeUnit.MINUTES)).isEqualTo(mined);
        }
    }

    @Test
    void throwsWhenAllDaemonsAreDown() {
        first.close();
        second.close();
        assertThatThrownBy(() -> node.work(AuxPowSolver.ADDRESS)).isInstanceOf(NodeException.class);
    }

    /** The ledger could not record such a block once it was in the chain. */
    @Test
    void rejectsImpossibleCoinbaseValue() {
        try (FakeNode faulty = new FakeNode(Network.LITECOIN_REGTEST);
                CoreMergedNode other = TestNodes.builder(faulty).buildMerged()) {
            String hash = Network.LITECOIN_REGTEST.genesis().toString();
            Map<String, Object> work = Map.of(
                    "hash",
                    hash,
                    "chainid",
                    98,
                    "previousblockhash",
                    hash,
                    "height",
                    1,
                    "bits",
                    "207fffff",
                    "coinbasevalue",
                    Amount.MAX_UNITS + 1);
            faulty.fault("createauxblock", request -> FakeNode.reply(request, 200, work, null));
            assertThatThrownBy(() -> other.work(AuxPowSolver.ADDRESS))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("coinbasevalue");
        }
    }

    @Test
    void reportsInvalidPayoutAddress() {
        assertThatThrownBy(() -> node.work("nowhere"))
                .isInstanceOf(NodeException.class)
                .hasMessageContaining("Invalid coinbase payout address");
    }
}
