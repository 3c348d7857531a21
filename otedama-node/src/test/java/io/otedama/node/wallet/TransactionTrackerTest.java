package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment whose input descends, through unconfirmed transactions, from one that a reorganisation has removed. */
class TransactionTrackerTest {
    private static final int CONFLICT_DEPTH = 7;

    /** Transaction n spends outputs of transaction n + 1, and the payment is transaction 0. */
    @ParameterizedTest
    @CsvSource({"64, 1, 7", "65, 1, 0", "8, 2, 7"})
    void followsAWholeClusterAndDecodesEachAncestorOnce(int ancestors, int inputsEach, int expectedDepth) {
        try (FakeNode node = new FakeNode(Network.BITCOIN);
                JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            node.fault("getmempoolentry", FakeNode.error(-5, "Transaction not in mempool"));
            stub(node, "gettxout", txid -> null);
            stub(node, "listtransactions", label -> List.of());
            stub(
                    node,
                    "gettransaction",
                    txid -> Map.of(
                            "hex", txid.asText(), "confirmations", txid.asInt() > ancestors ? -CONFLICT_DEPTH : 0));
            stub(
                    node,
                    "decoderawtransaction",
                    hex -> Map.of(
                            "vin",
                            Collections.nCopies(
                                    inputsEach,
                                    Map.of("txid", txid(hex.asInt() + 1).toString(), "vout", 0))));
            WalletRpc rpc = new WalletRpc(client, Network.BITCOIN.rules(), PoolClock.system());

            TransactionState state =
                    new TransactionTracker(rpc, new WalletLag(rpc)).find(txid(0), List.of(new TxOutPoint(txid(1), 0)));

            assertThat(state).isEqualTo(TransactionState.lost(expectedDepth));
            assertThat(node.calls("decoderawtransaction")).isLessThanOrEqualTo(ancestors);
        }
    }

    private static Hash256 txid(int number) {
        return Hash256.ofDisplay("%064d".formatted(number));
    }

    private static void stub(FakeNode node, String method, Function<JsonNode, Object> ofFirstParameter) {
        node.fault(
                method, request -> FakeNode.reply(request, 200, ofFirstParameter.apply(request.at("/params/0")), null));
    }
}
