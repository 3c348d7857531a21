package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment with many outputs was replaced many times, and the entry of each output names all its versions. */
class ConflictListsTest {
    private static final int LIMIT = 20_000;
    private static final List<String> VERSIONS = Collections.nCopies(100, "ab".repeat(32));
    private static final Map<String, Object> ENTRY =
            new TreeMap<>(Map.of("amount", 1, "mempoolconflicts", VERSIONS, "vout", 2, "walletconflicts", VERSIONS));

    private final FakeNode node = new FakeNode(Network.BITCOIN_REGTEST);
    private final JsonRpcClient client = new JsonRpcClient(
            node.endpoint(), new RpcLimits(RpcLimits.CONNECT_TIMEOUT, RpcLimits.RESPONSE_TIMEOUT, LIMIT));

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    private JsonNode call(String method, Object result) {
        node.fault(method, request -> FakeNode.reply(request, 200, result, null));
        return client.call(method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listtransactions", "listsinceblock"})
    void historyIsReadWithoutThem(String method) {
        List<?> entries = Collections.nCopies(50, ENTRY);

        JsonNode read = method.equals("listtransactions")
                ? call(method, entries)
                : call(method, Map.of("transactions", entries)).path("transactions");

        assertThat(read).hasSize(50).allMatch(entry -> entry.toString().equals("{\"amount\":1,\"vout\":2}"));
    }

    @Test
    void restOfTheHistoryKeepsItsLimit() {
        List<?> entries = List.of(ENTRY, ENTRY, Map.of("label", "x".repeat(LIMIT)));

        assertThatThrownBy(() -> call("listtransactions", entries)).hasMessageContaining("more than 20000 bytes");
    }

    @Test
    void singleTransactionKeepsThem() {
        assertThat(call("gettransaction", ENTRY).path("walletconflicts")).hasSize(VERSIONS.size());
    }
}
