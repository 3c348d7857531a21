package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Detects whether a payment's fee could be bumped, using the responses of Litecoin Core 0.21.2.1. */
class ReplacementCheckTest {
    private final FakeNode node = new FakeNode(Network.LITECOIN);
    private final JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT);

    @BeforeEach
    void stubReplaceableMempoolTransaction() {
        stub("getrawmempool", List.of("aa"));
        stub("getmempoolentry", Map.of("bip125-replaceable", true));
        Map<String, Object> rbfInput = Map.of("txid", "bb", "vout", 1, "sequence", 0xffff_fffdL);
        stub("getrawtransaction", Map.of("vin", List.of(rbfInput)));
        stub("createrawtransaction", "0200");
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    private void stub(String method, Object result) {
        node.fault(method, request -> FakeNode.reply(request, 200, result, null));
    }

    private boolean isReplacementRejected(String reason) {
        stub("testmempoolaccept", List.of(Map.of("allowed", false, "reject-reason", reason)));
        return new ReplacementCheck(client).rejectsReplacements("ltc1q");
    }

    @Test
    void daemonWithoutRbfIsDetectedByItsRejectReason() {
        assertThat(isReplacementRejected("txn-mempool-conflict")).isTrue();
        assertThat(isReplacementRejected("insufficient fee")).isFalse();
    }

    @Test
    void inconclusiveProbeReportsNothing() {
        stub("getrawmempool", List.of());
        assertThat(isReplacementRejected("txn-mempool-conflict")).isFalse();
        node.fault("getrawmempool", FakeNode.status(403, ""));
        assertThat(isReplacementRejected("txn-mempool-conflict")).isFalse();
    }

    @Test
    void stopsAtTheFirstEntryOfANodeThatDoesNotMarkReplaceableTransactions() {
        stub("getrawmempool", List.of("aa", "bb", "cc"));
        stub("getmempoolentry", Map.of("vsize", 141));
        assertThat(isReplacementRejected("txn-mempool-conflict")).isFalse();
        assertThat(node.calls("getmempoolentry")).isOne();
    }
}
