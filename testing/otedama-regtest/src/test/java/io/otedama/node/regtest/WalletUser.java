package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.node.regtest.rpc.Json;
import java.io.IOException;

/** Common sequences of wallet calls. */
final class WalletUser {
    private final RpcCaller rpc;

    WalletUser(RpcCaller rpc) {
        this.rpc = rpc;
    }

    /** Returns a signed, unsent transaction as hex. */
    String sign(String address, String amount) throws IOException {
        ObjectNode outputs = Json.object().put(address, amount);
        String raw = rpc.result(
                        "createrawtransaction", Json.array(), Json.array().add(outputs))
                .textValue();
        String funded = rpc.result("fundrawtransaction", raw).path("hex").textValue();
        return rpc.result("signrawtransactionwithwallet", funded).path("hex").textValue();
    }

    /** Sends a payment and returns its txid. */
    String pay(String address, String amount) throws IOException {
        return rpc.result("sendrawtransaction", sign(address, amount)).textValue();
    }

    /** Returns the outpoint of a UTXO in the format that {@code lockunspent} takes. */
    static ObjectNode outPoint(JsonNode coin) {
        ObjectNode out = Json.object();
        out.set("txid", coin.path("txid"));
        out.set("vout", coin.path("vout"));
        return out;
    }

    /** Locks all spendable UTXOs. */
    void lockAll() throws IOException {
        ArrayNode all = Json.array();
        rpc.result("listunspent").forEach(coin -> all.add(outPoint(coin)));
        rpc.result("lockunspent", false, all);
    }
}
