package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.spi.ComponentHealth.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the pool handles daemons that return unknown template fields or predate their chain's newest rules. */
class DaemonJudgementTest {
    private static CoreNode started(FakeNode fake, Recorder recorder) {
        CoreNode node = TestNodes.builder(fake).build();
        node.templates().subscribe(recorder);
        node.start();
        return node;
    }

    /** A harmless field added by a newer daemon must not stop mining. */
    @Test
    void aFieldThatNobodyKnowsKeepsNoMinerFromWorkThatTheDaemonTakes() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().say("clusterlimit", 64);
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                int asked = fake.calls("getblocktemplate");
                fake.chain().mine(1);
                await().atMost(SOON)
                        .until(() -> recorder.lastHeight() == fake.chain().height() + 1);
                assertThat(asked).as("a template and a proposal").isEqualTo(2);
                assertThat(fake.calls("getblocktemplate")).isEqualTo(3);
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    /** Simulates a template that requires payments to third parties in an unknown field. */
    @Test
    void workWhoseBlocksTheDaemonRefusesReachesNoMiner() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().say("treasury", List.of(Map.of("script", "6a", "amount", 5)));
            fake.chain().judgeProposals("bad-cb-treasury");
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(node.health().detail())
                                .contains("it rejects the pool's blocks: bad-cb-treasury")
                                .contains("fields that this pool does not support: treasury"));
                assertThat(recorder.isEmpty()).isTrue();
                fake.chain().judgeProposals("");
                await().atMost(SOON).until(() -> !recorder.isEmpty());
            }
        }
    }

    /** Some daemons do not support proposals, and a slow one may time out. */
    @Test
    void whoDoesNotJudgeHasNotRefused() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().say("clusterlimit", 64);
            fake.fault("getblocktemplate", request -> {
                boolean asked = request.path("params").path(0).has("mode");
                return asked ? FakeNode.hangUp().answer(request) : fake.answer(request);
            });
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    @Test
    void aDaemonOlderThanTheRulesOfItsMainNetworkIsNamedAndStillUsed() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN)) {
            fake.chain().version("/LitecoinCore:0.21.2.1/");
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.DEGRADED);
                assertThat(node.health().detail())
                        .contains(fake.name() + " is too old for litecoin: LitecoinCore:0.21.2.1")
                        .contains("LitecoinCore:0.21.5.7");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/LitecoinCore:0.21.5.7/", "/OwnCore:0.1.0/", ""})
    void aDaemonThatIsNewEnoughOrAnotherOneIsLeftInPeace(String version) {
        try (FakeNode fake = new FakeNode(Network.LITECOIN)) {
            fake.chain().version(version);
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    @Test
    void testNetworksStayFree() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().version("/LitecoinCore:0.18.1/");
            Recorder recorder = new Recorder();
            try (CoreNode node = started(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }
}
