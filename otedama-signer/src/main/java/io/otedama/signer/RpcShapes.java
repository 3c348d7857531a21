package io.otedama.signer;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.internal.Streams;
import io.otedama.signer.policy.Reward;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The methods that the pool may call, each with exactly the parameters that it uses. */
final class RpcShapes {
    /** Twice the pool's page of the wallet's history. */
    static final int MAX_ENTRIES = 10_000;

    static final int MAX_DIVISION_ADDRESSES = 250_000;

    static final int MAX_QUERIED_SCRIPTS = 1_000;

    private static final Predicate<JsonNode> FLAG = JsonNode::isBoolean;
    private static final Predicate<JsonNode> INDEX = upTo(Integer.MAX_VALUE);
    private static final Predicate<JsonNode> UINT32 = upTo(0xffff_ffffL);
    private static final Predicate<JsonNode> HASH = text("[0-9a-f]{64}");
    private static final Predicate<JsonNode> HEX =
            text("[0-9a-f]{2,8000000}").and(node -> node.asText().length() % 2 == 0);
    private static final Predicate<JsonNode> ADDRESS = text("[0-9A-Za-z:]{1,200}");
    private static final Predicate<JsonNode> NONE = tuple();

    private static final Predicate<JsonNode> FUNDING_OPTIONS = fields(Map.of(
            "add_inputs",
            node -> node.isBoolean() && !node.asBoolean(),
            "feeRate",
            text("[0-9]{1,19}(\\.[0-9]{1,18})?"),
            "changePosition",
            INDEX,
            "changeAddress",
            ADDRESS,
            "subtractFeeFromOutputs",
            tuple(INDEX)));

    /** The policy rejects a negative amount, with that reason. */
    private static final Predicate<JsonNode> DIVISION = list(MAX_DIVISION_ADDRESSES, tuple(ADDRESS, RpcShapes::isLong));

    static final Map<String, Predicate<JsonNode>> PARAMETERS = Map.ofEntries(
            // The signer's own methods, and those that it changes.
            entry("getsignerinfo", NONE),
            entry("getallowances", tuple(list(MAX_QUERIED_SCRIPTS, text("[0-9a-f]{2,200}")))),
            entry("dividereward", tuple(HASH.or(text(Reward.OPENING)), DIVISION)),
            entry("signrawtransactionwithwallet", tuple(HEX)),
            entry("signrawtransaction", tuple(HEX)),
            entry("fundrawtransaction", tuple(HEX, FUNDING_OPTIONS)),
            entry("getrawchangeaddress", NONE.or(tuple(text("bech32")))),
            // The chain and the node.
            entry("help", NONE.or(tuple(text("fundrawtransaction")))),
            entry("getbestblockhash", NONE),
            entry("getblockchaininfo", NONE),
            entry("getchaintips", NONE),
            entry("getnetworkinfo", NONE),
            entry("getmempoolinfo", NONE),
            entry("getblockhash", tuple(INDEX)),
            entry("getblock", tuple(HASH)),
            entry("getblockheader", tuple(HASH, FLAG)),
            entry("getmempoolentry", tuple(HASH)),
            entry("gettxout", tuple(HASH, UINT32, FLAG)),
            entry("estimatesmartfee", tuple(INDEX)),
            entry("decoderawtransaction", tuple(HEX)),
            entry("testmempoolaccept", tuple(tuple(HEX))),
            entry("sendrawtransaction", tuple(HEX).or(tuple(HEX, FLAG))),
            // The wallet.
            entry("getwalletinfo", NONE),
            entry("getaddressinfo", tuple(ADDRESS)),
            entry("validateaddress", tuple(ADDRESS)),
            entry("gettransaction", tuple(HASH)),
            entry("listtransactions", tuple(text("\\*"), upTo(MAX_ENTRIES), upTo(Integer.MAX_VALUE - MAX_ENTRIES))),
            entry("listunspent", tuple(INDEX, INDEX, NONE, FLAG)),
            entry("listlockunspent", NONE),
            entry("lockunspent", tuple(FLAG, list(Integer.MAX_VALUE, fields(Map.of("txid", HASH, "vout", UINT32))))),
            entry("abandontransaction", tuple(HASH)),
            // The test of whether the node allows fee bumps.
            entry("getrawmempool", NONE),
            entry("getrawtransaction", tuple(HASH, FLAG)),
            entry(
                    "createrawtransaction",
                    tuple(
                            tuple(fields(Map.of("txid", HASH, "vout", UINT32, "sequence", UINT32))),
                            RpcShapes::isOneOutput)));

    private RpcShapes() {}

    static boolean isLong(JsonNode node) {
        return node.isIntegralNumber() && node.canConvertToLong();
    }

    private static boolean isOneOutput(JsonNode node) {
        return node.isObject()
                && node.size() == 1
                && node.properties().stream()
                        .allMatch(output ->
                                ADDRESS.test(TextNode.valueOf(output.getKey())) && INDEX.test(output.getValue()));
    }

    private static Predicate<JsonNode> upTo(long max) {
        return node -> isLong(node) && node.asLong() >= 0 && node.asLong() <= max;
    }

    private static Predicate<JsonNode> text(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return node -> node.isTextual() && pattern.matcher(node.asText()).matches();
    }

    @SafeVarargs
    private static Predicate<JsonNode> tuple(Predicate<JsonNode>... elements) {
        return node -> node.isArray()
                && node.size() == elements.length
                && IntStream.range(0, elements.length).allMatch(i -> elements[i].test(node.get(i)));
    }

    private static Predicate<JsonNode> list(int maxSize, Predicate<JsonNode> element) {
        return node ->
                node.isArray() && node.size() <= maxSize && Streams.of(node).allMatch(element);
    }

    /** An object that has no other fields. The daemon reports a missing one. */
    private static Predicate<JsonNode> fields(Map<String, Predicate<JsonNode>> allowed) {
        return node -> node.isObject()
                && node.properties().stream()
                        .allMatch(field -> allowed.getOrDefault(field.getKey(), unknown -> false)
                                .test(field.getValue()));
    }
}
