package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.PoolClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PegOutsTest {
    private static final Network NETWORK = Network.LITECOIN_REGTEST;
    private static final String ADDRESS = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NETWORK)
            .orElseThrow()
            .canonical();

    @ParameterizedTest
    @ValueSource(strings = {"immature", "hogex"})
    void eachOutputOfTheBlockBacksOnePegOut(String category) {
        assertThat(receipts(pegOut("a2", 1, 5), pegOut("a1", 1, 5), output(category, 1, 1, 5), pegOut("a3", 2, 5)))
                .containsExactly("a1=500000000");
    }

    @Test
    void severalPegOutsCountIfTheBlockPaysThem() {
        assertThat(receipts(
                        pegOut("a1", 1, 5),
                        pegOut("a1", 1, 4),
                        pegOut("a2", 1, 5),
                        pegOut("a3", 1, 7),
                        output("hogex", 1, 1, 5),
                        output("hogex", 1, 2, 5),
                        output("hogex", 1, 3, 4)))
                .containsExactlyInAnyOrder("a1=900000000", "a2=500000000");
    }

    private static List<String> receipts(Object... entries) {
        try (FakeNode node = new FakeNode(NETWORK);
                JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            node.fault("listtransactions", request -> FakeNode.reply(request, 200, entries, null));
            node.fault("gettransaction", request -> FakeNode.reply(request, 200, Map.of(), null));
            node.fault("gettxout", request -> FakeNode.reply(request, 200, Map.of("confirmations", 3), null));
            ReceiptHistory history =
                    new ReceiptHistory(new WalletRpc(client, NETWORK.rules(), PoolClock.system()), NETWORK);
            assertThat(history.rewards(100)).isEmpty();
            return history.read(Set.of(ADDRESS), 100).stream()
                    .map(receipt -> receipt.txid().toString().substring(0, 2) + "=" + receipt.amount())
                    .toList();
        }
    }

    private static Map<String, Object> pegOut(String txid, int height, int coins) {
        Map<String, Object> entry = entry("receive", txid, height, coins);
        entry.put("mweb_out", "00".repeat(32));
        return entry;
    }

    private static Map<String, Object> output(String category, int height, int index, int coins) {
        Map<String, Object> entry = entry(category, "ee", height, coins);
        entry.put("vout", index);
        return entry;
    }

    private static Map<String, Object> entry(String category, String txid, int height, int coins) {
        return new HashMap<>(Map.of(
                "category",
                category,
                "txid",
                txid.repeat(32),
                "address",
                ADDRESS,
                "amount",
                coins,
                "confirmations",
                3,
                "blockhash",
                "%064x".formatted(height),
                "blockheight",
                height,
                "blocktime",
                9));
    }
}
