package io.otedama.bench.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.node.regtest.rpc.CoreAnswers;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the mock node answers: as much of Bitcoin Core's JSON-RPC as pools ask. Any thread; some calls wait for a block. */
final class MockCalls {
    private static final Logger LOG = LoggerFactory.getLogger(MockCalls.class);
    private static final long NETWORK_HASHES = 1_000_000_000;

    /** Where parameters have names, that of the first: this node looks at no other. */
    private static final Map<String, String> FIRST = Map.of(
            "getblocktemplate", "template_request",
            "submitblock", "hexdata",
            "getblockhash", "height",
            "getblockheader", "blockhash",
            "getblock", "blockhash",
            "validateaddress", "address",
            "getaddressinfo", "address",
            "waitfornewblock", "timeout");

    private final MockChain chain;
    private final RpcMethods methods;

    MockCalls(MockChain chain) {
        this.chain = chain;
        Map<String, RpcMethod> all = new HashMap<>();
        all.put("getblocktemplate", this::template);
        all.put("waitfornewblock", this::awaitBlock);
        all.put("submitblock", this::submitBlock);
        all.put("preciousblock", a -> Json.nothing());
        all.put("getbestblockhash", a -> Json.text(chain.tip().toString()));
        all.put("getblockcount", a -> Json.number(chain.height()));
        all.put("getblockhash", this::blockHash);
        all.put("getblockheader", a -> header(a.hash(0, "blockhash")));
        all.put("getblock", a -> block(a.hash(0, "blockhash")));
        all.put("getchaintips", a -> Json.array().add(tip().put("branchlen", 0).put("status", "active")));
        all.put("getblockchaininfo", a -> blockChain());
        all.put("getmininginfo", a -> mining());
        all.put("getnetworkinfo", a -> CoreAnswers.network());
        all.put("getconnectioncount", a -> Json.number(1));
        all.put("getpeerinfo", a -> Json.array());
        all.put("getdifficulty", a -> DecimalNode.valueOf(difficulty()));
        all.put("getnetworkhashps", a -> Json.number(NETWORK_HASHES));
        all.put("validateaddress", a -> CoreAnswers.address(a, chain.config().network()));
        all.put("getaddressinfo", a -> CoreAnswers.address(a, chain.config().network()));
        all.put("decoderawtransaction", a -> Json.object()); // some pools ask whether their coinbase is one
        all.put("uptime", a -> Json.number(3_600));
        this.methods = new RpcMethods(all);
    }

    /**
     * To one request or a batch.
     *
     * @param onBlock hears the size of each block that is submitted
     */
    RpcMethods.Answer answer(byte[] body, IntConsumer onBlock) throws InterruptedException {
        JsonNode request;
        try {
            request = Json.parse(body);
        } catch (IOException e) {
            return RpcMethods.unreadable();
        }
        if (!request.isArray()) {
            return call(request, onBlock);
        }
        ArrayNode answers = Json.array();
        for (JsonNode one : request) {
            answers.add(call(one, onBlock).body());
        }
        return new RpcMethods.Answer(200, answers);
    }

    /** Parameters may have places or names. */
    private RpcMethods.Answer call(JsonNode request, IntConsumer onBlock) throws InterruptedException {
        String method = request.path("method").asText();
        if (request.path("params").isObject()) {
            JsonNode first = request.path("params").get(FIRST.getOrDefault(method, ""));
            ((ObjectNode) request).putArray("params").add(first);
        }
        int blockBytes = request.at("/params/0").asText("").length() / 2;
        if (method.equals("submitblock") && blockBytes >= BlockHeader.BYTES) {
            onBlock.accept(blockBytes);
        }
        return methods.call(request);
    }

    private JsonNode template(RpcArguments arguments) throws InterruptedException {
        JsonNode request = arguments.at(0);
        if (request.path("mode").asText().equals("proposal")) {
            return Json.nothing(); // every proposal is fine
        }
        if (request.path("longpollid").isTextual()) {
            chain.awaitOtherThan(request.path("longpollid").asText(), Integer.MAX_VALUE);
        }
        return chain.template();
    }

    private JsonNode awaitBlock(RpcArguments arguments) throws InterruptedException {
        chain.awaitOtherThan(chain.longPollId(), arguments.integer(0, "timeout"));
        return tip();
    }

    private ObjectNode tip() {
        synchronized (chain) {
            return Json.object().put("hash", chain.tip().toString()).put("height", chain.height());
        }
    }

    private JsonNode submitBlock(RpcArguments arguments) {
        byte[] block = arguments.decoded(0, "hexdata", bytes -> bytes, "Block decode failed");
        if (block.length >= BlockHeader.BYTES) {
            chain.submit(BlockHeader.parse(block, 0));
            LOG.info("a block of {} bytes was submitted, height {} now", block.length, chain.height());
        }
        return Json.nothing();
    }

    private JsonNode blockHash(RpcArguments arguments) {
        Hash256 hash = chain.hashAt(arguments.integer(0, "height"));
        if (hash == null) {
            throw new RpcError(RpcError.BAD_PARAMETER, "Block height out of range");
        }
        return Json.text(hash.toString());
    }

    private ObjectNode header(Hash256 hash) {
        int height = chain.heightOf(hash);
        if (height < 0) {
            throw new RpcError(RpcError.UNKNOWN_KEY, "Block not found");
        }
        ObjectNode header = Json.object()
                .put("hash", hash.toString())
                .put("confirmations", chain.height() - height + 1)
                .put("height", height)
                .put("mediantime", chain.minTime() - 1)
                .put("bits", Hex.encode8(chain.config().bits()))
                .put("difficulty", difficulty());
        Hash256 parent = chain.hashAt(height - 1);
        return parent == null ? header : header.put("previousblockhash", parent.toString());
    }

    /** Pools look for the coinbase's id, which this node does not know: the block's own stands for it. */
    private JsonNode block(Hash256 hash) {
        return header(hash).set("tx", Json.array().add(hash.toString()));
    }

    private ObjectNode blockChain() {
        ObjectNode tip = tip();
        return Json.object()
                .put("chain", chainName())
                .put("blocks", tip.path("height").intValue())
                .put("headers", tip.path("height").intValue())
                .put("bestblockhash", tip.path("hash").textValue())
                .put("difficulty", difficulty())
                .put("verificationprogress", 1)
                .put("initialblockdownload", false)
                .put("pruned", false)
                .put("warnings", "");
    }

    private ObjectNode mining() {
        return Json.object()
                .put("blocks", chain.height())
                .put("difficulty", difficulty())
                .put("networkhashps", NETWORK_HASHES)
                .put("pooledtx", chain.config().transactions())
                .put("chain", chainName())
                .put("warnings", "");
    }

    private String chainName() {
        return chain.config().network().test() ? "regtest" : "main";
    }

    private BigDecimal difficulty() {
        return Difficulty.exactly(Target.ofCompact(chain.config().bits()), 1);
    }
}
