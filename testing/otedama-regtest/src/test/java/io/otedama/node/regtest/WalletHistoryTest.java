package io.otedama.node.regtest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.regtest.rpc.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls with which a client follows the wallet from block to block, and recognises its addresses. */
class WalletHistoryTest {
    private static final String MINER = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    private final RegtestChain chain =
            RegtestChain.builder().coinbaseMaturity(3).build();
    private final RegtestServer server = RegtestServer.start(chain);
    private final RpcCaller rpc = new RpcCaller(server);
    private final WalletUser wallet = new WalletUser(rpc);

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void targetConfirmationsSelectTheLastBlockAndFilterNothing() throws IOException {
        chain.mineBlocks(5);
        wallet.pay(MINER, "1");
        JsonNode since = rpc.result("listsinceblock", hashAt(2), 3, false);
        assertThat(entries(since, "transactions"))
                .containsExactlyInAnyOrder("generate 3", "immature 2", "immature 1", "send 0");
        assertThat(since.path("lastblock").asText()).isEqualTo(hashAt(3));
        assertThat(rpc.result("listsinceblock").path("lastblock").asText()).isEqualTo(hashAt(5));

        JsonNode all = rpc.result("listsinceblock", "", 100);
        assertThat(all.path("transactions")).hasSize(6);
        assertThat(all.path("lastblock").asText()).isEqualTo(hashAt(0));
    }

    @Test
    void orphanedBlockIsFollowedFromTheFork() throws IOException {
        chain.mineBlocks(4);
        String orphan = hashAt(4);
        chain.invalidateTip();
        chain.mineBlocks(2);
        JsonNode since = rpc.result("listsinceblock", orphan);
        assertThat(entries(since, "transactions")).containsExactlyInAnyOrder("orphan 0", "immature 2", "immature 1");
        assertThat(entries(since, "removed")).containsExactly("orphan 0");
        assertThat(rpc.result("listsinceblock", orphan, 1, false, false).has("removed"))
                .isFalse();
    }

    @Test
    void conflictedSendIsListedForAsLongAsItsReplacement() throws IOException {
        chain.mineBlocks(3);
        RegtestTransaction replacement = RegtestTransaction.parse(Hex.decode(wallet.sign(MINER, "2")));
        wallet.pay(MINER, "1");
        chain.mineOn(chain.tip().hash(), List.of(replacement));
        assertThat(entries(rpc.result("listsinceblock", hashAt(3)), "transactions"))
                .contains("send 1", "send -1");
        assertThat(rpc.result("listsinceblock", hashAt(4)).path("transactions")).isEmpty();
    }

    @Test
    void outputThatTheMempoolSpendsIsStillInTheUtxoSet() throws IOException {
        String reward = chain.mineBlocks(3).get(0).coinbase().txid().toString();
        wallet.pay(MINER, "1");
        assertThat(rpc.result("gettxout", reward, 0, true).isNull()).isTrue();
        assertThat(rpc.result("gettxout", reward, 0, false)
                        .path("confirmations")
                        .intValue())
                .isEqualTo(3);
    }

    @Test
    void foreignAddressKeepsItsLatestLabel() throws IOException {
        assertThat(rpc.result("getaddressinfo", MINER).path("labels")).hasToString("[]");
        rpc.result("setlabel", MINER, "first");
        rpc.result("setlabel", MINER, "second");
        JsonNode foreign = rpc.result("getaddressinfo", MINER);
        assertThat(foreign.path("labels")).hasToString("[\"second\"]");
        assertThat(foreign.has("ismine")).isFalse();
        assertThat(rpc.result("getaddressinfo", rpc.result("getnewaddress")).path("ismine"))
                .hasToString("true");
    }

    @Test
    void badParametersAreRejected() throws IOException {
        assertThat(rpc.call("listsinceblock", "ab".repeat(32)).errorCode()).isEqualTo(-5);
        assertThat(rpc.call("listsinceblock", "ab").errorCode()).isEqualTo(-8);
        assertThat(rpc.call("listsinceblock", "", 0).errorCode()).isEqualTo(-8);
        assertThat(rpc.call("setlabel", "nonsense", "label").errorCode()).isEqualTo(-5);
        assertThat(rpc.call("getaddressinfo", "nonsense").errorCode()).isEqualTo(-5);
    }

    @Test
    void legacyDaemonHasOnlyTheOlderCalls() throws IOException {
        RegtestChain dogecoin = RegtestChain.builder()
                .network(Network.named("dogecoin-regtest").orElseThrow())
                .proofOfWork(new TestScrypt())
                .build();
        try (RegtestServer legacy = RegtestServer.start(dogecoin)) {
            RpcCaller call = new RpcCaller(legacy);
            JsonNode own = call.result("getnewaddress");
            assertThat(call.call("getaddressinfo", own).errorCode()).isEqualTo(-32601);
            assertThat(call.call("setlabel", own, "label").errorCode()).isEqualTo(-32601);
            assertThat(call.result("validateaddress", own).path("ismine")).hasToString("true");
            long reward = dogecoin.mineBlock().coinbase().outputValue();
            JsonNode info = call.result("getwalletinfo");
            assertThat(Json.baseUnits(info.path("immature_balance"))).isEqualTo(reward);
            assertThat(Json.baseUnits(info.path("balance"))).isZero();
        }
    }

    private String hashAt(int height) {
        return chain.blockAt(height).orElseThrow().hash().toString();
    }

    private static List<String> entries(JsonNode response, String list) {
        List<String> entries = new ArrayList<>();
        response.path(list).forEach(e -> entries.add(e.path("category").asText() + " " + e.path("confirmations")));
        return entries;
    }
}
