package io.otedama.pool.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Network;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a node accepts replace-by-fee, which bumping a payment's fee requires. Litecoin Core accepts
 * replacements only if a startup option is set, and no RPC call reports that option. This check therefore calls {@code
 * testmempoolaccept} with an unsigned transaction that conflicts with one in the mempool. The test transaction is
 * never broadcast.
 */
final class ReplacementCheck {
    /**
     * The maximum number of mempool transactions to inspect. On most chains, a sample of this size includes a
     * replaceable transaction.
     */
    private static final int MAX_INSPECTED = 100;

    /** {@code MAX_BIP125_RBF_SEQUENCE}. */
    private static final long MAX_RBF_SEQUENCE = 0xffff_fffdL;

    private final JsonRpcClient client;

    ReplacementCheck(JsonRpcClient client) {
        this.client = client;
    }

    /** Returns false for Bitcoin, whose nodes accept replacements by default and have a mempool that is slow to list. */
    static boolean appliesTo(Network network) {
        return !network.rules().ticker().equals(Network.BITCOIN.rules().ticker());
    }

    /**
     * Returns true if the node rejects all replacements; false if it accepts them or that cannot be determined at the
     * moment.
     *
     * @param address the address that the test transaction pays
     */
    boolean rejectsReplacements(String address) {
        try {
            JsonNode spent = replaceableInput();
            return spent != null && isConflict(spent, address);
        } catch (RpcException | ForbiddenException e) {
            return false; // An RPC method is unavailable, or the transaction has left the mempool.
        }
    }

    private @Nullable JsonNode replaceableInput() {
        JsonNode mempool = client.ask("getrawmempool");
        for (int i = 0; i < Math.min(mempool.size(), MAX_INSPECTED); i++) {
            String txid = mempool.path(i).asText();
            JsonNode replaceable = client.ask("getmempoolentry", txid).path("bip125-replaceable");
            if (replaceable.isMissingNode()) {
                return null; // This daemon has that field in none of its entries.
            }
            if (replaceable.asBoolean()) {
                for (JsonNode input :
                        client.ask("getrawtransaction", txid, true).path("vin")) {
                    if (input.path("sequence").asLong(Long.MAX_VALUE) <= MAX_RBF_SEQUENCE) {
                        return input;
                    }
                }
            }
        }
        return null;
    }

    private boolean isConflict(JsonNode spent, String address) {
        Map<String, Object> input = Map.of(
                "txid", spent.path("txid").asText(), "vout", spent.path("vout").asInt(), "sequence", MAX_RBF_SEQUENCE);
        String raw = client.ask("createrawtransaction", List.of(input), Map.of(address, 1))
                .asText();
        JsonNode verdict = client.ask("testmempoolaccept", List.of(raw)).path(0);
        return verdict.path("reject-reason").asText().equals("txn-mempool-conflict");
    }
}
