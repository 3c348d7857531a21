package io.otedama.pool.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a daemon lets a dearer transaction take the place of one that waits, as a payment needs whose fee is raised. Litecoin
 * Core does so only with an option that no call shows. So it is asked about a transaction, never signed or sent, that spends what a
 * waiting one spends.
 */
record ReplacementCheck(JsonRpcClient client) {
    /** Waiting transactions that are looked at: most chains have a replaceable one among them. */
    private static final int MOST_LOOKED_AT = 100;

    /** {@code MAX_BIP125_RBF_SEQUENCE}. */
    private static final long REPLACEABLE = 0xffff_fffdL;

    /**
     * True when it refuses every replacement; false when it does not, or cannot tell at the moment.
     *
     * @param address that the transaction pays
     */
    boolean isRefused(String address) {
        try {
            JsonNode spent = replaceableInput();
            return spent != null && isConflict(spent, address);
        } catch (RpcException | ForbiddenException e) {
            return false; // a call is missing, or the transaction has gone
        }
    }

    private @Nullable JsonNode replaceableInput() {
        return StreamSupport.stream(client.ask("getrawmempool").spliterator(), false)
                .limit(MOST_LOOKED_AT)
                .map(JsonNode::asText)
                .filter(txid -> client.ask("getmempoolentry", txid)
                        .path("bip125-replaceable")
                        .asBoolean(false))
                .map(txid -> client.ask("getrawtransaction", txid, true).path("vin"))
                .flatMap(inputs -> StreamSupport.stream(inputs.spliterator(), false))
                .filter(input -> input.path("sequence").asLong(Long.MAX_VALUE) <= REPLACEABLE)
                .findFirst()
                .orElse(null);
    }

    private boolean isConflict(JsonNode spent, String address) {
        Map<String, Object> input = Map.of(
                "txid", spent.path("txid").asText(), "vout", spent.path("vout").asInt(), "sequence", REPLACEABLE);
        String raw = client.ask("createrawtransaction", List.of(input), Map.of(address, 1))
                .asText();
        JsonNode verdict = client.ask("testmempoolaccept", List.of(raw)).path(0);
        return Objects.equals(verdict.path("reject-reason").asText(), "txn-mempool-conflict");
    }
}
