package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import io.otedama.spi.TemplateUpdate;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a daemon's responses to a trial block mean, and that a slow one delays nothing else. */
class ProposalTest {

    private static final String METHOD = "getblocktemplate";

    private final FakeNode daemon = new FakeNode(Network.BITCOIN_REGTEST);
    private final CoreNode node = CoreNode.builder().endpoint(daemon.url()).build();
    private final BlockSubmitter submitter = node.submitters().get(0);

    @AfterEach
    void stop() {
        node.close();
        daemon.close();
    }

    private static byte[] blockOn(Hash256 parent) {
        byte[] header = new BlockHeader(0x20000000, parent, Hash256.ZERO, 1_700_000_000, 0x207fffff, 0).toBytes();
        return Arrays.copyOf(header, 100_000);
    }

    private byte[] blockOnTip() {
        return blockOn(submitter.tip().orElseThrow());
    }

    @Test
    void blockIsSentAsProposal() {
        List<JsonNode> requests = new CopyOnWriteArrayList<>();
        daemon.fault(METHOD, request -> {
            requests.add(request.at("/params/0"));
            return daemon.respond(request);
        });

        assertThat(submitter.propose(blockOnTip())).contains(SubmitResult.ACCEPTED);

        assertThat(requests).singleElement().satisfies(proposal -> {
            assertThat(proposal.path("mode").asText()).isEqualTo("proposal");
            assertThat(Hex.decode(proposal.path("data").asText())).isEqualTo(blockOnTip());
        });
    }

    @ParameterizedTest
    @CsvSource({
        "bad-cb-amount, REJECTED",
        "rejected, REJECTED",
        "inconclusive-not-best-prevblk, INCONCLUSIVE",
        "duplicate, INCONCLUSIVE",
        "duplicate-invalid, INCONCLUSIVE",
        "time-too-new, INCONCLUSIVE"
    })
    void onlyBrokenRuleIsRejection(String response, Outcome outcome) {
        daemon.chain().respondToProposalsWith(response);

        assertThat(submitter.propose(blockOnTip())).contains(new SubmitResult(outcome, response));
    }

    @ParameterizedTest
    @CsvSource({"bitcoin-testnet4, INCONCLUSIVE", "bitcoin-testnet5, REJECTED"})
    void wrongDifficultyIsNoVerdictWhereMinersTimeDecidesIt(String chain, Outcome outcome) {
        try (FakeNode other = new FakeNode(Network.named(chain).orElseThrow());
                CoreNode testnet = CoreNode.builder().endpoint(other.url()).build()) {
            other.chain().respondToProposalsWith("bad-diffbits");
            testnet.start();
            BlockSubmitter proposer = testnet.submitters().get(0);

            assertThat(proposer.propose(blockOn(proposer.tip().orElseThrow())))
                    .contains(new SubmitResult(outcome, "bad-diffbits"));
        }
    }

    @Test
    void rejectionByNodeWithAnotherTipIsNoVerdict() {
        daemon.chain().respondToProposalsWith("bad-prevblk");

        assertThat(submitter.propose(blockOn(Hash256.ZERO)))
                .contains(new SubmitResult(Outcome.INCONCLUSIVE, "bad-prevblk"));
    }

    @Test
    void blockThatCannotBeDecodedOrPassTheProxyIsRejected() {
        daemon.fault(METHOD, FakeNode.error(RpcException.DECODE_FAILED, "Block decode failed"));
        assertThat(submitter.propose(blockOnTip())).contains(new SubmitResult(Outcome.REJECTED, "Block decode failed"));

        daemon.fault(METHOD, FakeNode.status(413, "Request Entity Too Large"));
        SubmitResult result = submitter.propose(blockOnTip()).orElseThrow();
        assertThat(result.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(result.reason()).contains("HTTP 413", "raise its limit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"invalid mode", "unknown method", "forbidden", "template"})
    void nodeThatDoesNotJudgeProposalsIsNotTakenToAcceptThem(String response) {
        daemon.fault(
                METHOD,
                switch (response) {
                    case "invalid mode" -> FakeNode.error(RpcException.BAD_PARAMETER, "Invalid mode");
                    case "unknown method" -> FakeNode.error(RpcException.UNKNOWN_METHOD, "Method not found");
                    case "forbidden" -> FakeNode.status(403, "");
                    default -> request -> FakeNode.reply(request, 200, Map.of("height", 1), null);
                });

        assertThat(submitter.propose(blockOnTip())).isEmpty();
    }

    @Test
    void unansweredProposalsDoNotOpenTheCircuitBreaker() {
        byte[] block = blockOnTip();
        daemon.fault(METHOD, FakeNode.status(503, "Work queue depth exceeded"));
        for (int i = 0; i < 30; i++) {
            assertThatThrownBy(() -> submitter.propose(block))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("503");
        }

        assertThat(submitter.tip()).isPresent();
    }

    @Test
    @Tag(Tags.SLOW)
    void templatesAndBlocksPassSlowProposal() throws InterruptedException {
        List<TemplateUpdate> updates = new CopyOnWriteArrayList<>();
        node.templates().subscribe(updates::add);
        node.start();
        CountDownLatch arrived = new CountDownLatch(1);
        CountDownLatch judged = new CountDownLatch(1);
        daemon.fault(METHOD, request -> {
            if (request.at("/params/0").has("mode")) {
                arrived.countDown();
                judged.await();
            }
            return daemon.respond(request);
        });
        byte[] block = blockOnTip();
        CompletableFuture<Optional<SubmitResult>> verdict =
                CompletableFuture.supplyAsync(() -> submitter.propose(block));
        try {
            arrived.await();

            assertThat(submitter
                            .submit(block, BlockHeader.parse(block, 0).hash())
                            .isSuccess())
                    .isTrue();
            daemon.chain().mine(1);
            Hash256 tip = submitter.tip().orElseThrow();
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> updates.stream()
                            .anyMatch(
                                    update -> update.template().previousBlock().equals(tip)));
        } finally {
            judged.countDown();
        }
        var unused = verdict.handle((result, timeout) -> result).join();
    }
}
