package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.ChainRules.Landmark;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.error.NodeException;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.spi.ClientClass;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JobVariant;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.ParsedCoinbase;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a whole pool on the templates that mainnet daemons return. {@code main/README.md} lists their sources. */
class MainTemplatesTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final byte[] SCRIPT = Hex.decode("76a914" + "fe".repeat(20) + "88ac");
    private static final byte[] EXTRANONCE = new byte[12];

    private final FakeFrontEnd frontEnd = new FakeFrontEnd();

    @TempDir
    private Path data;

    private Network network;
    private FakeNode daemon;
    private ObjectNode templateJson;
    private Pool pool;

    /** Returns only the coins bundled in the jar, because other tests register their own chains in this JVM. */
    static Stream<String> coins() {
        return Network.known().stream()
                .filter(chain -> !chain.test())
                .map(Network::name)
                .filter(name -> Network.class.getResource(name + ".txt") != null);
    }

    private void startDaemon(String coin) throws IOException {
        network = Network.named(coin).orElseThrow();
        daemon = new FakeNode(network);
        try (InputStream in = MainTemplatesTest.class.getResourceAsStream("main/" + coin + ".json")) {
            templateJson = (ObjectNode) MAPPER.readTree(Objects.requireNonNull(in, coin));
        }
        templateJson.put("previousblockhash", daemon.chain().tip().toString());
        daemon.fault(
                "getblockhash",
                request -> FakeNode.reply(
                        request, 200, blockAt(request.at("/params/0").asInt()), null));
        daemon.fault(
                "getblocktemplate",
                request ->
                        FakeNode.reply(request, 200, request.at("/params/0").has("data") ? null : templateJson, null));
    }

    /** Returns a block hash that is accurate only at the heights that identify a chain. */
    private String blockAt(int height) {
        Landmark landmark = network.rules().landmark();
        if (height == 0) {
            return network.genesis().toString();
        }
        return (landmark != null && landmark.height() == height ? landmark.hash() : Hash256.ZERO).toString();
    }

    private Job firstJob() {
        pool = Pool.builder()
                .node(CoreNode.builder().endpoint(daemon.url()).network(network).build())
                .payoutAddress(Address.ofScript(SCRIPT, network).orElseThrow().toString())
                .dataDirectory(data)
                .frontEnd(frontEnd)
                .build();
        pool.start();
        return (Job) Objects.requireNonNull(frontEnd.ingress().currentJob());
    }

    @AfterEach
    void close() {
        if (pool != null) {
            pool.close();
        }
        daemon.close();
    }

    private NodeTemplate template() {
        try (JsonRpcClient client = new JsonRpcClient(daemon.endpoint(), RpcLimits.DEFAULT)) {
            return new CoinRpc(client).template(network);
        }
    }

    private static List<ClientClass> servedClasses(Job job) {
        return ClientClass.all().stream()
                .filter(kind -> ParsedCoinbase.bytes(job.variant(kind), EXTRANONCE).length <= kind.maxCoinbaseBytes())
                .toList();
    }

    private static String outputs(Job job) {
        return Hex.encode(job.variant(ClientClass.STANDARD).coinbaseSuffix());
    }

    private ComponentHealth workHealth() {
        return pool.health().components().stream()
                .filter(part -> part.component().equals("work"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("coins")
    void everyClientClassThatFitsTheCoinbaseGetsWork(String coin) throws IOException {
        startDaemon(coin);
        assertThat(template().unknownFields()).isEmpty();

        Job job = firstJob();

        int tooSmall = List.of("dash", "digibyte").contains(coin) ? 1 : 0;
        assertThat(servedClasses(job))
                .isEqualTo(ClientClass.all().stream().skip(tooSmall).toList());
        assertThat(job.version()).isEqualTo(templateJson.path("version").asInt());
        assertThat(outputs(job))
                .contains(templateJson.path("coinbase_payload").asText())
                .contains(templateJson.path("default_oracle_commitment").asText())
                .contains(templateJson.path("default_witness_commitment").asText());
        assertThat(workHealth().status()).isEqualTo(ComponentHealth.Status.UP);
    }

    @Test
    void dashSuperblockIsLimitedToLargeCoinbaseMinersAndHealthReportsIt() throws IOException {
        startDaemon("dash");
        ArrayNode payees = templateJson.putArray("superblock");
        for (int i = 0; i < 30; i++) {
            payees.addObject().put("script", "76a914%040x88ac".formatted(i)).put("amount", 1_000);
        }

        assertThat(servedClasses(firstJob()))
                .containsExactly(ClientClass.ANTMINER_S21, ClientClass.WHATSMINER, ClientClass.STANDARD);
        assertThat(workHealth().status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        assertThat(workHealth().detail()).contains("less than 2250 bytes");
    }

    @Test
    void junkcoinFundIsPaidInAdditionToMinerReward() throws IOException {
        startDaemon("junkcoin");

        JobVariant variant = firstJob().variant(ClientClass.STANDARD);

        assertThat(new ParsedCoinbase(ParsedCoinbase.bytes(variant, EXTRANONCE)).values)
                .containsExactly(250_000_000L, 62_500_000L);
    }

    @Test
    void fractalFirstHalvingQuartersSubsidy() throws IOException {
        startDaemon("fractal");

        assertThat(Stream.of(2_099_999, 2_100_000, 4_199_999, 4_200_000).map(network::subsidy))
                .containsExactly(2_500_000_000L, 625_000_000L, 625_000_000L, 312_500_000L);
    }

    /**
     * Bitcoin ABC computes the staking winner when the request has a long poll id, and responds immediately if that id
     * is outdated.
     */
    @Test
    void ecashSuppliesNoWorkUntilStakerIsKnown() throws IOException {
        startDaemon("ecash");
        ObjectNode early = templateJson.deepCopy();
        early.withObjectProperty("coinbasetxn").remove("stakingrewards");
        daemon.fault("getblocktemplate", request -> FakeNode.reply(request, 200, early, null));
        assertThatThrownBy(this::template)
                .isInstanceOfSatisfying(
                        NodeException.class, e -> assertThat(e.isTransient()).isTrue())
                .hasMessageContaining("stakingrewards");

        daemon.fault("getblocktemplate", request -> {
            String id = request.at("/params/0/longpollid").asText();
            boolean old =
                    id.length() > 64 && !id.startsWith(daemon.chain().tip().toString());
            return FakeNode.reply(request, 200, old ? templateJson : early, null);
        });

        assertThat(outputs(firstJob()))
                .contains(templateJson
                        .at("/coinbasetxn/stakingrewards/payoutscript/hex")
                        .asText());
    }

    /** Both daemons build 16 MB templates by default. Bitcoin Cash takes the same code path, without the funds. */
    @Test
    @Tag(Tags.SLOW)
    void aFullBlockOfEcashReachesJobArchiveAndDaemon() throws Exception {
        startDaemon("ecash");
        int transactionBytes = addTransactions(80_000);
        CompletableFuture<Integer> submitted = new CompletableFuture<>();
        daemon.fault("submitblock", request -> {
            submitted.complete(request.at("/params/0").asText().length() / 2);
            return FakeNode.reply(request, 200, null, null);
        });
        Job job = firstJob();
        JobVariant variant = job.variant(ClientClass.UNKNOWN);
        byte[] coinbase = ParsedCoinbase.bytes(variant, EXTRANONCE);
        byte[] header = new BlockHeader(job.version(), job.previousBlock(), Hash256.ZERO, 0, job.bits(), 0).toBytes();

        job.solutions().onSolution(new Solution(job, variant, Hash256.ZERO, header, coinbase, 0));

        int blockBytes = BlockHeader.BYTES + 5 + coinbase.length + transactionBytes;
        assertThat(submitted).succeedsWithin(Duration.ofMinutes(5)).isEqualTo(blockBytes);
        await().atMost(Duration.ofMinutes(5))
                .until(() -> Stream.of(Objects.requireNonNull(
                                data.resolve("blocks").toFile().listFiles()))
                        .map(File::length)
                        .anyMatch(length -> length == blockBytes));
    }

    @Test
    @Tag(Tags.SLOW)
    void proxyIsProbedWithChainSpecificBlockSize() throws IOException {
        startDaemon("bitcoin-cash");
        daemon.fault(
                "submitblock",
                request -> request.at("/params/0").asText().length() > 20_000_000
                        ? new FakeNode.Reply(413, "")
                        : FakeNode.reply(request, 200, "rejected", null));
        try (JsonRpcClient client = new JsonRpcClient(daemon.endpoint(), RpcLimits.DEFAULT)) {
            assertThat(new RpcRights(client).takesFullBlocks()).as("of Bitcoin").isTrue();
            assertThat(new RpcRights(client).takesFullBlocks(network)).isFalse();
        }
    }

    /** Adds transactions to the template and returns their total size in bytes. */
    private int addTransactions(int count) {
        ArrayNode transactions = templateJson.putArray("transactions");
        ByteBuffer bytes = ByteBuffer.allocate(200);
        for (int i = 0; i < count; i++) {
            String id = Sha256d.of(bytes.putInt(0, i).array()).toString();
            transactions
                    .addObject()
                    .put("data", Hex.encode(bytes.array()))
                    .put("txid", id)
                    .put("hash", id)
                    .put("fee", 200)
                    .put("sigchecks", 1);
        }
        return count * bytes.capacity();
    }
}
