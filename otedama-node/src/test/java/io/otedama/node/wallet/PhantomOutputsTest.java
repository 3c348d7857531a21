package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.wallet.WalletRpc.UnspentCoin;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhantomOutputsTest {
    private static final Network NETWORK = Network.LITECOIN_REGTEST;
    private static final String ADDRESS = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NETWORK)
            .orElseThrow()
            .canonical();

    private static final String REAL = "aa".repeat(32);
    private static final String PHANTOM = "bb".repeat(32);
    private static final String SPENT = "cc".repeat(32);
    private static final String BLOCK = "dd".repeat(32);

    @Test
    void outputThatTheChainLacksIsNeitherFundsNorIncome() {
        try (FakeNode node = new FakeNode(NETWORK);
                JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            node.fault("listunspent", request -> FakeNode.reply(request, 200, entries(REAL, PHANTOM), null));
            node.fault(
                    "listtransactions", request -> FakeNode.reply(request, 200, entries(REAL, PHANTOM, SPENT), null));
            node.fault("gettransaction", request -> {
                String flags = request.at("/params/0").asText().equals(SPENT) ? "01" : "09";
                return FakeNode.reply(request, 200, Map.of("hex", "0200000000" + flags + "01"), null);
            });
            node.fault("gettxout", request -> {
                boolean exists = request.at("/params/0").asText().equals(REAL);
                return FakeNode.reply(request, 200, exists ? Map.of("confirmations", 8) : null, null);
            });
            WalletRpc rpc = new WalletRpc(client, NETWORK.rules(), PoolClock.system());

            assertThat(rpc.unspent())
                    .isEqualTo(rpc.unspentWithChange())
                    .extracting(UnspentCoin::outPoint)
                    .containsExactly(new TxOutPoint(Hash256.ofDisplay(REAL), 1));
            // A manual send that selects the phantom removes it from the wallet's UTXOs.
            node.fault("listunspent", request -> FakeNode.reply(request, 200, entries(REAL), null));
            assertThat(new ReceiptHistory(rpc, NETWORK).read(Set.of(ADDRESS), 100))
                    .extracting(receipt -> receipt.txid().toString())
                    .containsExactly(REAL, SPENT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "listed, true, 1, 0",
        "replaced, true, 0, 0",
        "pruned, true, 0, 1",
        "forbidden, true, 0, 1",
        "pruned, false, 0, 0"
    })
    void spentOutputOfAnMwebTransactionIsIncomeIfItsBlockHasIt(
            String block, boolean isSpentByWallet, int receipts, int unverified) {
        try (FakeNode node = new FakeNode(NETWORK);
                JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            node.fault("listtransactions", request -> FakeNode.reply(request, 200, entries(SPENT), null));
            node.fault(
                    "gettransaction",
                    request -> FakeNode.reply(request, 200, Map.of("hex", "02000000000901", "blockhash", BLOCK), null));
            node.fault("gettxout", request -> FakeNode.reply(request, 200, null, null));
            node.fault(
                    "listunspent",
                    request -> FakeNode.reply(request, 200, isSpentByWallet ? entries() : entries(SPENT), null));
            node.fault("getblock", request -> switch (block) {
                case "pruned" -> FakeNode.reply(request, 500, null, Map.of("code", -1, "message", "pruned data"));
                case "forbidden" -> new FakeNode.Reply(403, "");
                default ->
                    FakeNode.reply(request, 200, Map.of("tx", List.of(block.equals("listed") ? SPENT : REAL)), null);
            });
            WalletRpc rpc = new WalletRpc(client, NETWORK.rules(), PoolClock.system());

            ReceiptHistory history = new ReceiptHistory(rpc, NETWORK);
            assertThat(history.read(Set.of(ADDRESS), 100)).hasSize(receipts);
            assertThat(history.unverified()).hasSize(unverified);
        }
    }

    private static List<?> entries(String... txids) {
        return Stream.of(txids)
                .map(txid -> Map.of(
                        "txid",
                        txid,
                        "vout",
                        1,
                        "amount",
                        137,
                        "confirmations",
                        8,
                        "category",
                        "receive",
                        "address",
                        ADDRESS,
                        "blockhash",
                        BLOCK,
                        "blockheight",
                        5,
                        "blocktime",
                        9))
                .toList();
    }
}
