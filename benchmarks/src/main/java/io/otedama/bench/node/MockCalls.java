package io.otedama.bench.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.node.regtest.UncheckedChain;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * The mock node's RPC methods: those of its chain, plus the ones that other pool software calls. Thread-safe; some
 * calls block until a new block arrives.
 */
final class MockCalls {
    private static final long NETWORK_HASH_RATE = 1_000_000_000;

    /**
     * The name of each method's first parameter, for calls with named parameters. This node ignores all other
     * parameters.
     */
    private static final Map<String, String> FIRST_PARAMETER_NAMES = Map.of(
            "getblocktemplate", "template_request",
            "submitblock", "hexdata",
            "getblockhash", "height",
            "getblockheader", "blockhash",
            "getblock", "blockhash",
            "validateaddress", "address",
            "getaddressinfo", "address",
            "waitfornewblock", "timeout");

    private final RpcMethods methods;

    MockCalls(UncheckedChain chain, MockNodeConfig config) {
        String name = config.network().test() ? "regtest" : "main";
        BigDecimal difficulty = Difficulty.exactly(Target.ofCompact(config.bits()), 1);
        Map<String, RpcMethod> byName = chain.methods(config.acceptBlocks());
        RpcMethods.modifyResult(
                byName,
                "getblockchaininfo",
                response -> response.put("chain", name).put("warnings", ""));
        byName.put(
                "getmininginfo",
                arguments -> Json.object()
                        .put("blocks", chain.height())
                        .put("difficulty", difficulty)
                        .put("networkhashps", NETWORK_HASH_RATE)
                        .put("pooledtx", config.transactions())
                        .put("chain", name)
                        .put("warnings", ""));
        byName.put(
                "getchaintips",
                arguments -> List.of(chain.tip().put("branchlen", 0).put("status", "active")));
        byName.put("preciousblock", arguments -> null);
        byName.put("getconnectioncount", arguments -> 1);
        byName.put("getpeerinfo", arguments -> List.of());
        byName.put("getdifficulty", arguments -> difficulty);
        byName.put("getnetworkhashps", arguments -> NETWORK_HASH_RATE);
        byName.put("getaddressinfo", byName.get("validateaddress"));
        // Some pools use this call to validate their coinbase.
        byName.put("decoderawtransaction", arguments -> Json.object());
        byName.put("uptime", arguments -> 3_600);
        this.methods = new RpcMethods(byName);
    }

    /**
     * Responds to a single request or a batch.
     *
     * @param onBlock receives the size of each submitted block
     */
    RpcMethods.Response respond(byte[] body, IntConsumer onBlock) throws InterruptedException {
        JsonNode request;
        try {
            request = Json.parse(body);
        } catch (IOException e) {
            return RpcMethods.parseErrorResponse();
        }
        if (!request.isArray()) {
            return call(request, onBlock);
        }
        ArrayNode responses = Json.array();
        for (JsonNode element : request) {
            responses.add(call(element, onBlock).body());
        }
        return new RpcMethods.Response(200, responses);
    }

    /** Handles one request, whose parameters may be positional or named. */
    private RpcMethods.Response call(JsonNode request, IntConsumer onBlock) throws InterruptedException {
        String method = request.path("method").asText();
        JsonNode params = request.path("params");
        if (params.isContainerNode()) {
            JsonNode first =
                    params.isObject() ? params.get(FIRST_PARAMETER_NAMES.getOrDefault(method, "")) : params.get(0);
            ((ObjectNode) request).putArray("params").add(first);
        }
        int blockBytes = request.at("/params/0").asText("").length() / 2;
        if (method.equals("submitblock") && blockBytes >= BlockHeader.BYTES) {
            onBlock.accept(blockBytes);
        }
        return methods.call(request);
    }
}
