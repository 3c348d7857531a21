package io.otedama.bench.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.node.regtest.RegtestBlock;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

class MockNodeTest {
    private static final List<String> RULES = List.of("segwit");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Fixture(MockNode node, JsonRpcClient client, CoinRpc rpc) implements AutoCloseable {
        static Fixture of(int transactions) throws Exception {
            return of(MockNodeConfig.of(Network.BITCOIN, transactions));
        }

        static Fixture of(MockNodeConfig config) throws Exception {
            MockNode node = new MockNode(config);
            JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT);
            return new Fixture(node, client, new CoinRpc(client));
        }

        @Override
        public void close() {
            client.close();
            node.close();
        }
    }

    @Test
    void fullTemplatePassesStrictParsing() throws Exception {
        try (Fixture fixture = Fixture.of(MockNodeConfig.MAX_TRANSACTIONS)) {
            BlockTemplate template = fixture.rpc().template(RULES).template();
            assertThat(template.transactions()).hasSize(MockNodeConfig.MAX_TRANSACTIONS);
            assertThat(template.previousBlock()).isEqualTo(fixture.rpc().bestBlock());
            assertThat(template.height()).isEqualTo(fixture.node().chain().height() + 1);
            long weight = template.transactions().stream()
                    .mapToLong(tx -> tx.weight())
                    .sum();
            assertThat(weight).isBetween(2_000_000L, 3_990_000L);
            long fees =
                    template.transactions().stream().mapToLong(tx -> tx.fee()).sum();
            assertThat(template.coinbaseValue()).isEqualTo(312_500_000L + fees);
        }
    }

    @Test
    void arrivalsChangeAPartOfTheTemplateAndKeepItValid() throws Exception {
        try (Fixture fixture = Fixture.of(500)) {
            BlockTemplate before = fixture.rpc().template(RULES).template();
            fixture.node().chain().admitTransactions(50);
            BlockTemplate after = fixture.rpc().template(RULES).template();

            List<Hash256> known =
                    before.transactions().stream().map(tx -> tx.txid()).toList();
            assertThat(after.previousBlock()).isEqualTo(before.previousBlock());
            assertThat(after.transactions())
                    .hasSize(500)
                    .filteredOn(tx -> !known.contains(tx.txid()))
                    .hasSizeBetween(40, 50);
            assertThat(after.coinbaseValue()).isEqualTo(312_500_000L + after.fees());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hashblock", "rawblock"})
    void announcesNewBlocksOverZmq(String topic) throws Exception {
        try (Fixture fixture = Fixture.of(0);
                ZContext context = new ZContext()) {
            ZMQ.Socket subscriber = context.createSocket(SocketType.SUB);
            subscriber.setHandshakeIvl(2_000); // The library sometimes stalls in a handshake, and then repeats it.
            subscriber.setReceiveTimeOut(100);
            subscriber.subscribe(topic);
            subscriber.connect(fixture.node().publishBlocks(LoopbackAddress.ANY_PORT));

            List<String> blocks = new ArrayList<>();
            do { // The publisher drops what it sends before the subscription has arrived.
                fixture.node().chain().newBlock();
                blocks.add(fixture.rpc().bestBlock().toString());
            } while (subscriber.recv() == null && blocks.size() < 3_000);

            assertThat(subscriber.hasReceiveMore()).isTrue();
            byte[] body = subscriber.recv();
            String announced =
                    topic.equals("rawblock") ? RegtestBlock.parse(body).hash().toString() : Hex.encode(body);
            assertThat(announced).isIn(blocks);
            assertThat(subscriber.recv()).as("the sequence number").hasSize(Integer.BYTES);
        }
    }

    @Test
    void nodesThatStartInDifferentSecondsHaveTheSameFirstTip() throws Exception {
        try (Fixture first = Fixture.of(0)) {
            long startedSeconds = Instant.now().getEpochSecond();
            org.awaitility.Awaitility.await().until(() -> Instant.now().getEpochSecond() > startedSeconds);
            try (Fixture second = Fixture.of(0)) {
                assertThat(second.rpc().bestBlock()).isEqualTo(first.rpc().bestBlock());
            }
        }
    }

    @Test
    void firstTipHasTenAncestors() throws Exception {
        try (Fixture fixture = Fixture.of(0)) {
            HeaderState header = fixture.rpc().header(fixture.rpc().bestBlock()).orElseThrow();
            for (int i = 0; i < 10; i++) {
                header = fixture.rpc()
                        .header(Objects.requireNonNull(header.previousBlock()))
                        .orElseThrow();
            }
            assertThat(header.confirmations()).isEqualTo(11);
        }
    }

    @Test
    void sameSeedProducesSameTransactions() throws Exception {
        assertThat(ids(7)).isEqualTo(ids(7)).isNotEqualTo(ids(8));
    }

    private static List<Hash256> ids(long seed) throws Exception {
        MockNodeConfig config = new MockNodeConfig(
                LoopbackAddress.ANY_PORT,
                Network.BITCOIN,
                50,
                Duration.ZERO,
                MockNodeConfig.DIFFICULTY_1_BITS,
                true,
                seed,
                0);
        try (Fixture fixture = Fixture.of(config)) {
            return fixture.rpc().template(RULES).template().transactions().stream()
                    .map(tx -> tx.wtxid())
                    .toList();
        }
    }

    @Test
    void evictsOldestBlocksButKeepsGenesis() throws Exception {
        try (Fixture fixture = Fixture.of(MockNodeConfig.of(Network.BITCOIN_REGTEST, 0))) {
            Hash256 first = fixture.rpc().bestBlock();
            for (int i = 1; i < 10_000; i++) {
                fixture.node().chain().newBlock();
            }
            assertThat(fixture.rpc().header(first).orElseThrow().confirmations())
                    .isEqualTo(10_000);

            fixture.node().chain().newBlock();

            assertThat(fixture.rpc().header(first)).isEmpty();
            assertThat(fixture.client().ask("getblockhash", 0).asText())
                    .isEqualTo(Network.BITCOIN_REGTEST.genesis().toString());
        }
    }

    @Test
    void longPollReturnsOnNextBlock() throws Exception {
        try (Fixture fixture = Fixture.of(3)) {
            NodeTemplate first = fixture.rpc().template(RULES);
            String longPollId = String.valueOf(first.longPollId());
            Map<String, Object> request = Map.of("rules", RULES, "longpollid", longPollId);
            CompletableFuture<JsonNode> waiting = CompletableFuture.supplyAsync(
                    () -> fixture.client().await(TIMEOUT, "getblocktemplate", List.of(request)));
            fixture.node().chain().newBlock();
            assertThat(waiting.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            .path("longpollid")
                            .asText())
                    .isNotEqualTo(longPollId);
            assertThat(fixture.rpc().template(RULES).template().height())
                    .isEqualTo(first.template().height() + 1);
        }
    }

    @Test
    void waitForNewBlockReturnsOnBlockOrTimeout() throws Exception {
        try (Fixture fixture = Fixture.of(0)) {
            assertThat(fixture.rpc().awaitBlock(Duration.ofMillis(20)))
                    .contains(fixture.rpc().bestBlock());
            CompletableFuture<Optional<Hash256>> waiting =
                    CompletableFuture.supplyAsync(() -> fixture.rpc().awaitBlock(TIMEOUT));
            org.awaitility.Awaitility.await().until(() -> {
                fixture.node().chain().newBlock(); // Repeated because the call may not have started waiting yet.
                return waiting.isDone();
            });
            assertThat(waiting.join()).isPresent();
        }
    }

    @Test
    void minesBlocksAtConfiguredInterval() throws Exception {
        MockNodeConfig config = new MockNodeConfig(
                new InetSocketAddress("127.0.0.1", 0),
                Network.BITCOIN_REGTEST,
                0,
                Duration.ofMillis(20),
                MockNodeConfig.REGTEST_BITS,
                true,
                1,
                0);
        try (MockNode node = new MockNode(config)) {
            int start = node.chain().height();
            org.awaitility.Awaitility.await().until(() -> node.chain().height() > start + 3);
        }
    }

    @Test
    void aSubmittedBlockOnTheTipBecomesTheTip() throws Exception {

        long before = System.nanoTime();
        try (MockNode node = new MockNode(MockNodeConfig.of(Network.BITCOIN, 0))) {
            int height = node.chain().height();
            try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
                CoinRpc rpc = new CoinRpc(client);
                byte[] block = new byte[100];
                rpc.bestBlock().writeTo(block, 4);
                assertThat(rpc.submitBlock(block, TIMEOUT)).isEmpty();
                assertThat(node.chain().height()).isEqualTo(height + 1);
                assertThat(node.awaitSubmission(before).firstByteNs()).isBetween(before, System.nanoTime());
                assertThat(rpc.header(rpc.bestBlock()).orElseThrow().confirmations())
                        .isEqualTo(1);
                assertThat(rpc.submitBlock(block, TIMEOUT)).as("stale").isEmpty();
                assertThat(node.chain().height()).isEqualTo(height + 1);
            }
        }
    }

    @Test
    void rejectsMalformedBlockAndUnknownMethod() throws Exception {
        try (Fixture fixture = Fixture.of(0)) {
            assertThatThrownBy(() -> fixture.client().ask("submitblock", "xyz")).isInstanceOf(RpcException.class);
            assertThatThrownBy(() -> fixture.client().ask("nosuchcall")).isInstanceOf(RpcException.class);
            assertThat(fixture.rpc().header(io.otedama.chain.Hash256.ZERO)).isEmpty();
        }
    }

    private static JsonNode post(MockNode node, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/"))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return JSON.readTree(HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body());
    }

    /** This is NOMP's startup batch; its last request only probes whether the method exists. */
    @Test
    void batchResponsesAreInRequestOrder() throws Exception {
        try (Fixture fixture = Fixture.of(3)) {
            JsonNode responses = post(fixture.node(), """
                [{"id":1,"method":"getdifficulty","params":[]},
                 {"id":2,"method":"getblocktemplate","params":[{"rules":["segwit"]}]},
                 {"id":3,"method":"submitblock","params":[]}]\
                """);
            assertThat(responses).hasSize(3);
            assertThat(responses.path(0).path("result").asInt()).isEqualTo(1);
            assertThat(responses.path(1).path("result").path("transactions")).hasSize(3);
            assertThat(responses.path(2).path("id").asInt()).isEqualTo(3);
            assertThat(responses.path(2).path("error").path("code").asInt()).isEqualTo(-1);
            assertThat(post(fixture.node(), "[]")).isEmpty();
        }
    }

    @Test
    void acceptsNamedParameters() throws Exception {
        try (Fixture fixture = Fixture.of(0)) {
            String best = fixture.rpc().bestBlock().toString();
            JsonNode block = post(
                    fixture.node(), "{\"id\":1,\"method\":\"getblock\",\"params\":{\"blockhash\":\"" + best + "\"}}");
            assertThat(block.path("result").path("hash").asText()).isEqualTo(best);
            assertThat(block.path("result").path("tx")).hasSize(1);
            String proposal =
                    "{\"method\":\"getblocktemplate\",\"params\":{\"template_request\":{\"mode\":\"proposal\"}}}";
            JsonNode response = post(fixture.node(), proposal);
            assertThat(response.path("result").isNull()).isTrue();
        }
    }

    @Test
    void validatesAddresses() throws Exception {
        try (Fixture fixture = Fixture.of(0)) {
            JsonNode good = fixture.client().ask("validateaddress", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");
            assertThat(good.path("isvalid").asBoolean()).isTrue();
            assertThat(good.path("iswitness").asBoolean()).isTrue();
            assertThat(good.path("isscript").asBoolean()).isFalse();
            JsonNode bad = fixture.client().ask("validateaddress", "bc1nonsense");
            assertThat(bad.path("isvalid").asBoolean()).isFalse();
        }
    }

    @Test
    void acceptsRequestWithBareLineFeeds() throws Exception {
        try (Fixture fixture = Fixture.of(0);
                Socket socket = new Socket("127.0.0.1", fixture.node().port())) {
            String body = "{\"method\":\"getblocktemplate\",\"params\":[{\"rules\":[\"segwit\"]}]}";
            String request = "POST / HTTP/1.1\nAuthorization: Basic dTpw\nHost: 127.0.0.1/\n"
                    + "Content-type: application/json\nContent-Length:" + body.length() + "\n\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            assertThat(in.readLine()).isEqualTo("HTTP/1.1 200 OK");
            String line = in.readLine();
            while (!line.startsWith("{")) {
                line = in.readLine();
            }
            JsonNode result = JSON.readTree(line).path("result");
            assertThat(result.path("target").asText())
                    .isEqualTo(
                            Target.ofCompact(MockNodeConfig.DIFFICULTY_1_BITS).toString());
        }
    }

    @Test
    void onlyLoopbackIsServed() {
        assertThatThrownBy(() -> new MockNodeConfig(
                        new InetSocketAddress("0.0.0.0", 0), Network.BITCOIN, 0, Duration.ZERO, 0x1d00ffff, true, 1, 0))
                .hasMessageContaining("loopback");
    }
}
