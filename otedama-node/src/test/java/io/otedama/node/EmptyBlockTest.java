package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.testkit.Tags;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests coinbase-only work on a new tip while the node is still building its first template for it. */
class EmptyBlockTest {
    private static final Network REGTEST = TestNodes.withEmptyBlocks(Network.BITCOIN_REGTEST);
    private static final long MEDIAN_TIME = 1_700_000_000;

    /** The witness commitment that Bitcoin Core writes for a coinbase-only block. */
    private static final String COMMITMENT =
            "6a24aa21a9ede2f61c3f71d1defd3fa999dfa36953755c690689799962b48bebd836974e8cf9";

    private final Recorder recorder = new Recorder();
    private final CountDownLatch templateReady = new CountDownLatch(1);

    /**
     * Returns a fake node at this height. It builds templates normally until the test makes it wait for {@link #templateReady}.
     */
    private static FakeNode fakeNodeAt(Network network, int height) {
        FakeNode fake = new FakeNode(network);
        fake.chain().mine(height - fake.chain().height());
        fake.chain().medianTime(MEDIAN_TIME);
        return fake;
    }

    private void startAndMineBlockWithTemplatesStalled(FakeNode fake, CoreNode node) {
        node.templates().subscribe(recorder);
        node.start();
        await().atMost(SOON).until(() -> !recorder.isEmpty());
        fake.fault("getblocktemplate", request -> {
            templateReady.await();
            return fake.respond(request);
        });
        fake.chain().mine(1);
    }

    @Test
    void minersGetWorkBeforeTheNodeHasBuiltATemplate() {
        try (FakeNode fake = fakeNodeAt(Network.BITCOIN_REGTEST, 200);
                CoreNode node = TestNodes.builder(fake).network(REGTEST).build()) {
            fake.chain().addTemplateField("default_witness_commitment", COMMITMENT);
            startAndMineBlockWithTemplatesStalled(fake, node);

            await().atMost(SOON).until(() -> recorder.lastHeight() == 202);
            BlockTemplate empty = recorder.last().template();
            assertThat(empty.previousBlock()).isEqualTo(fake.chain().tip());
            assertThat(empty.transactions()).isEmpty();
            assertThat(empty.minTime()).isEqualTo(MEDIAN_TIME + 1);
            assertThat(empty.coinbaseValue()).isEqualTo(2_500_000_000L); // The subsidy after one halving, without fees.
            assertThat(Hex.encode(empty.witnessCommitment())).isEqualTo(COMMITMENT);

            fake.chain().addFee(77);
            templateReady.countDown();
            await().atMost(SOON).until(() -> recorder.last().template() != empty);
            assertThat(recorder.lastHeight()).isEqualTo(202);
            assertThat(recorder.last().reorg()).isFalse();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void nodeThatRefusesTemplatesGetsNoFurtherDerivedJobs() {
        try (FakeNode fake = fakeNodeAt(Network.BITCOIN_REGTEST, 200);
                CoreNode node = TestNodes.builder(fake).network(REGTEST).build()) {
            node.templates().subscribe(recorder);
            node.start();
            await().atMost(SOON).until(() -> !recorder.isEmpty());
            fake.fault(
                    "getblocktemplate", FakeNode.error(-8, "Support for 'new' rule requires explicit client support"));

            for (int block = 0; block < 3; block++) {
                fake.chain().mine(1);
                int attempts = fake.calls("getblocktemplate");
                await().atMost(SOON).until(() -> fake.calls("getblocktemplate") > attempts + 1);
            }

            assertThat(recorder.lastHeight()).isLessThanOrEqualTo(202);
            fake.clearFaults();
            await().atMost(SOON).until(() -> recorder.lastHeight() == 204);
        }
    }

    @Test
    void noEmptyBlockAtRetargetHeightUnlessNodeReportsDifficulty() {
        try (FakeNode fake = fakeNodeAt(Network.BITCOIN_REGTEST, 286);
                CoreNode node = TestNodes.builder(fake).network(REGTEST).build()) {
            startAndMineBlockWithTemplatesStalled(fake, node); // The next block has height 288, a multiple of 144.
            await().atMost(SOON).until(() -> fake.calls("getmininginfo") == 1);
            templateReady.countDown();
            await().atMost(SOON).until(() -> recorder.lastHeight() == 288);
            assertThat(recorder.updates).hasSize(2);
        }
    }

    @Test
    void usesNextDifficultyReportedByNode() {
        try (FakeNode fake = fakeNodeAt(Network.BITCOIN_REGTEST, 286);
                CoreNode node = TestNodes.builder(fake).network(REGTEST).build()) {
            fake.chain().tipTime(MEDIAN_TIME + 5_000);
            fake.fault(
                    "getmininginfo",
                    request -> FakeNode.reply(
                            request, 200, Map.of("next", Map.of("height", 288, "bits", "207ffffe")), null));
            startAndMineBlockWithTemplatesStalled(fake, node);
            await().atMost(SOON).until(() -> recorder.lastHeight() == 288);
            assertThat(recorder.last().template().bits()).isEqualTo(0x207ffffe);
            assertThat(recorder.last().template().minTime()).isEqualTo(MEDIAN_TIME + 4_400);
            templateReady.countDown();
        }
    }

    @Test
    void noEmptyBlocksWhenUnsupportedByChainOrDisabled() {
        for (Network network : new Network[] {Network.BITCOIN_TESTNET4, Network.LITECOIN, REGTEST}) {
            recorder.updates.clear();
            boolean allowed = !network.equals(REGTEST);
            try (FakeNode fake = fakeNodeAt(network, 200);
                    CoreNode node = TestNodes.builder(fake)
                            .network(network)
                            .emptyBlocks(allowed)
                            .build()) {
                node.templates().subscribe(recorder);
                node.start();
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                fake.chain().mine(1);
                await().atMost(SOON).until(() -> recorder.lastHeight() == 202);
                assertThat(recorder.updates).as(network.name()).hasSize(2);
                assertThat(recorder.last().template().minTime()).isNotEqualTo(MEDIAN_TIME + 1);
            }
        }
    }
}
