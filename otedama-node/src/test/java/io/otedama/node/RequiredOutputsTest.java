package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Address;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.BlockSubmitter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * A fake daemon requires coinbase outputs as real ones do, and the tests check them in the block that the pool
 * proposes.
 */
class RequiredOutputsTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long VALUE = 312_500_000L;
    private static final String FUND = "a914d37c4c809fe9840e7bfa77b86bd47163f6fb6c6087";
    private static final String STAKER = "76a91476a04053bda0a88bda5177b86a15c3b29f55987388ac";
    private static final Network ECASH = Network.named("ecash-testnet").orElseThrow();

    private static final Network DASH = Network.named("dash").orElseThrow();

    /** A coinbase's outputs by script, and the payload that follows its lock time. */
    private record Coinbase(int version, Map<String, Long> outputs, String payload) {
        static Coinbase ofBlock(byte[] block) {
            ByteBuffer in =
                    ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).position(BlockHeader.BYTES);
            CompactSize.read(in);
            int version = in.getInt();
            in.position(in.position() + 1 + 36);
            readBytes(in, (int) CompactSize.read(in) + 4);
            Map<String, Long> outputs = new LinkedHashMap<>();
            for (long left = CompactSize.read(in); left > 0; left--) {
                long value = in.getLong();
                outputs.put(Hex.encode(readBytes(in, (int) CompactSize.read(in))), value);
            }
            in.getInt();
            return new Coinbase(
                    version, outputs, in.hasRemaining() ? Hex.encode(readBytes(in, (int) CompactSize.read(in))) : "");
        }

        private static byte[] readBytes(ByteBuffer in, int count) {
            byte[] bytes = new byte[count];
            in.get(bytes);
            return bytes;
        }

        long sum() {
            return outputs.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private static ObjectNode template(Network network) {
        ObjectNode json = MAPPER.createObjectNode()
                .put("version", 0x20000000)
                .put("previousblockhash", network.genesis().toString())
                .put("coinbasevalue", VALUE)
                .put("mintime", 1_790_000_000)
                .put("curtime", 1_790_000_100)
                .put("bits", "207fffff")
                .put("height", 1_000_000)
                .put("sizelimit", 2_000_000);
        json.putArray("transactions");
        return json;
    }

    /** Proposes a block built from the template, as {@code check} does, and returns its coinbase. */
    private static Coinbase proposedCoinbase(Network network, ObjectNode json) {
        AtomicReference<String> proposal = new AtomicReference<>("");
        try (FakeNode fake = new FakeNode(network);
                JsonRpcClient client = new JsonRpcClient(fake.endpoint(), RpcLimits.DEFAULT)) {
            fake.fault("getblocktemplate", request -> {
                String data = request.path("params").path(0).path("data").asText("");
                proposal.set(data);
                return FakeNode.reply(request, 200, data.isEmpty() ? json : null, null);
            });
            CoinRpc rpc = new CoinRpc(client);
            NodeTemplate template = rpc.template(network);
            assertThat(template.unknownFields()).isEmpty();
            assertThat(BlockTrial.of(rpc, template.template()).outcome()).isEqualTo(BlockTrial.Outcome.TAKEN);
        }
        return Coinbase.ofBlock(Hex.decode(proposal.get()));
    }

    /** Bitcoin ABC, src/rpc/mining.cpp; the address is that of its miner fund. */
    @Test
    void ecashPaysItsMinerFundAndAStaker() {
        ObjectNode json = template(ECASH);
        ObjectNode required = json.putObject("coinbasetxn");
        required.putObject("minerfund")
                .put("minimumvalue", 100_000_000)
                .putArray("addresses")
                .add(Address.ofScript(Hex.decode(FUND), ECASH).orElseThrow().toString());
        required.putObject("stakingrewards")
                .put("minimumvalue", 31_250_000)
                .putObject("payoutscript")
                .put("hex", STAKER);
        json.putObject("rtt").put("nexttarget", "207fffff").put("nodetime", 1_790_000_100);

        Coinbase coinbase = proposedCoinbase(ECASH, json);

        assertThat(coinbase.outputs()).containsEntry(FUND, 100_000_000L).containsEntry(STAKER, 31_250_000L);
        assertThat(coinbase.sum()).isEqualTo(VALUE);

        json.remove("coinbasetxn");
        json.putObject("minerfund").put("script", FUND).put("amount", 7);
        assertThat(proposedCoinbase(ECASH, json).outputs())
                .as("with -simplegbt")
                .containsEntry(FUND, 7L)
                .hasSize(2);
    }

    @Test
    void fundWithoutAddressesRequiresNoOutput() {
        ObjectNode json = template(ECASH);
        json.putObject("coinbasetxn")
                .putObject("minerfund")
                .put("minimumvalue", 100_000_000)
                .putArray("addresses");

        assertThat(proposedCoinbase(ECASH, json).outputs().values()).containsExactly(VALUE);
    }

    /** The values come from the example in Dash's getblocktemplate documentation. */
    @Test
    void dashPaysAMasternodeAndASuperblockAndHasAPayload() {
        String payload =
                "020001291d001a38d44b71c3fc1908e5bedfd7ba3a27eeea185ffc80590b3f518c6e654665a8d9cf5349a986f68f23"
                        + "ce3979a4d98ad057b91a7fa82ea429aa3198512a7ce85d";
        String masternode = "76a9142f7f1bb68cd5428fc585a79f7f2ad29b0de52efd88ac";
        ObjectNode json = template(DASH).put("coinbase_payload", payload).put("masternode_payments_started", true);
        json.putArray("masternode")
                .addObject()
                .put("payee", "Xf1yruVSvW6arszkDrbN95c6hSxfhCAwtU")
                .put("script", masternode)
                .put("amount", 133_282_498);
        json.putArray("superblock")
                .addObject()
                .put("payee", "")
                .put("script", "6a")
                .put("amount", 5);

        Coinbase coinbase = proposedCoinbase(DASH, json);

        assertThat(coinbase.outputs()).containsEntry(masternode, 133_282_498L).containsEntry("6a", 5L);
        assertThat(coinbase.sum()).isEqualTo(VALUE);
        assertThat(coinbase.version()).isEqualTo(3 | 5 << 16);
        assertThat(coinbase.payload()).isEqualTo(payload);
    }

    @Test
    void rejectsRequiredOutputThatChainFileDoesNotDefine() {
        ObjectNode json = template(ECASH);
        json.putObject("coinbasetxn").putObject("newfund").put("minimumvalue", 1);
        assertThatThrownBy(() -> proposedCoinbase(ECASH, json)).hasMessageContaining("coinbasetxn demands a coinbase");
        json.putObject("coinbasetxn")
                .putObject("minerfund")
                .put("minimumvalue", VALUE + 1)
                .putArray("addresses")
                .add(STAKER);
        assertThatThrownBy(() -> proposedCoinbase(ECASH, json))
                .hasMessageContaining("less than the mandatory coinbase outputs");
        json.putObject("coinbasetxn")
                .putObject("minerfund")
                .put("minimumvalue", 5)
                .putArray("addresses")
                .add("nobody");
        assertThatThrownBy(() -> proposedCoinbase(ECASH, json)).hasMessageContaining("invalid payee");
    }

    /** Nodes park a block that arrives earlier than its proof of work allows. */
    @Test
    void ecashBlockIsHeldUntilItMeetsRealTimeTarget() {
        byte[] block = new byte[BlockHeader.BYTES + 1];
        ECASH.genesis().writeTo(block, 4);
        Hash256 hash = Hash256.ofDisplay("00".repeat(8) + "01" + "00".repeat(23));
        ObjectNode json = template(ECASH);
        try (FakeNode fake = new FakeNode(ECASH);
                CoreNode node =
                        CoreNode.builder().endpoint(fake.url()).network(ECASH).build()) {
            fake.fault(
                    "getblockhash",
                    request -> FakeNode.reply(
                            request,
                            200,
                            blockHashAt(request.path("params").path(0).asInt()),
                            null));
            fake.fault("getblocktemplate", request -> FakeNode.reply(request, 200, json, null));
            fake.fault("submitblock", request -> FakeNode.reply(request, 200, null, null));
            assertThat(node.network()).isEqualTo(ECASH);
            BlockSubmitter submitter = node.submitters().get(0);
            json.putObject("rtt").put("nexttarget", "1700ffff");
            assertThatThrownBy(() -> submitter.submit(block, hash))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("requires more proof of work");
            assertThat(fake.calls("submitblock")).isZero();
            json.putObject("rtt").put("nexttarget", "207fffff");
            assertThat(submitter.submit(block, hash).isSuccess()).isTrue();
            json.put("previousblockhash", "ab".repeat(32)).putObject("rtt").put("nexttarget", "03000001");
            assertThat(submitter.submit(block, hash).isSuccess())
                    .as("another block came")
                    .isTrue();
        }
    }

    private static String blockHashAt(int height) {
        return height == 0
                ? ECASH.genesis().toString()
                : Objects.requireNonNull(ECASH.rules().landmark()).hash().toString();
    }
}
