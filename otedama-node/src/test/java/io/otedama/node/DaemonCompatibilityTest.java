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
class DaemonCompatibilityTest {
    private static CoreNode startNode(FakeNode fake, Recorder recorder) {
        CoreNode node = TestNodes.builder(fake).build();
        node.templates().subscribe(recorder);
        node.start();
        return node;
    }

    /** A harmless field added by a newer daemon must not stop mining. */
    @Test
    void unknownFieldDoesNotBlockWorkIfDaemonAcceptsProposal() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().addTemplateField("clusterlimit", 64);
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                int templateCalls = fake.calls("getblocktemplate");
                fake.chain().mine(1);
                await().atMost(SOON)
                        .until(() -> recorder.lastHeight() == fake.chain().height() + 1);
                assertThat(templateCalls).as("a template and a proposal").isEqualTo(2);
                assertThat(fake.calls("getblocktemplate")).isEqualTo(3);
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    /** Simulates a template that requires payments to third parties in an unknown field. */
    @Test
    void workIsWithheldWhileDaemonRejectsProposal() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().addTemplateField("treasury", List.of(Map.of("script", "6a", "amount", 5)));
            fake.chain().respondToProposalsWith("bad-cb-treasury");
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(node.health().detail())
                                .contains("it rejects the pool's blocks: bad-cb-treasury")
                                .contains("fields that this pool does not support: treasury"));
                assertThat(recorder.isEmpty()).isTrue();
                fake.chain().respondToProposalsWith("");
                await().atMost(SOON).until(() -> !recorder.isEmpty());
            }
        }
    }

    /** Some daemons do not support proposals, and a slow one may time out. */
    @Test
    void failedProposalCallDoesNotCountAsRejection() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().addTemplateField("clusterlimit", 64);
            fake.fault("getblocktemplate", request -> {
                boolean isProposal = request.path("params").path(0).has("mode");
                return isProposal ? FakeNode.hangUp().respond(request) : fake.respond(request);
            });
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    @Test
    void outdatedMainnetDaemonIsReportedButStillUsed() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN)) {
            fake.chain().version("/LitecoinCore:0.21.2.1/");
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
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
    void currentOrUnrecognizedDaemonRaisesNoWarning(String version) {
        try (FakeNode fake = new FakeNode(Network.LITECOIN)) {
            fake.chain().version(version);
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }

    @Test
    void versionIsNotCheckedOnTestNetworks() {
        try (FakeNode fake = new FakeNode(Network.LITECOIN_REGTEST)) {
            fake.chain().version("/LitecoinCore:0.18.1/");
            Recorder recorder = new Recorder();
            try (CoreNode node = startNode(fake, recorder)) {
                await().atMost(SOON).until(() -> !recorder.isEmpty());
                assertThat(node.health().status()).isEqualTo(Status.UP);
            }
        }
    }
}
