package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Amount;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.DaemonVersion;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.error.NodeException;
import io.otedama.spi.BlockHolding;
import io.otedama.spi.BlockHolding.Part;
import io.otedama.spi.MergedWork;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The few calls a pool makes to a coin daemon, typed. Any thread; each call blocks up to its time-out and throws a
 * {@link NodeException} when there is no answer or one that makes no sense.
 */
public final class CoinRpc {
    /** In the message about a template that demands what no description of its chain explains. */
    public static final String UNMET_DEMAND = "demands a coinbase that this pool does not make";

    private static final String CHAIN_STATE = "getblockchaininfo";
    private static final String BLOCK = "getblock";
    private static final String HEADER = "getblockheader";
    private static final String WAIT = "waitfornewblock";
    private static final String MINING = "getmininginfo";
    private static final String TIPS = "getchaintips";
    private static final String TEMPLATE = "getblocktemplate";
    private static final String CREATE_AUX = "createauxblock";
    private static final String SUBMIT_AUX = "submitauxblock";
    private static final long MAX_UINT32 = 0xffff_ffffL;
    private static final int MAX_CHAIN_ID = 0xffff;

    private final JsonRpcClient client;

    public CoinRpc(JsonRpcClient client) {
        this.client = client;
    }

    /** Hash of block 0: tells the chains apart. */
    public Hash256 genesis() {
        return hash("getblockhash", client.ask("getblockhash", 0));
    }

    /** The block of its best chain at a height; empty when that chain is shorter. */
    public Optional<Hash256> blockAt(int height) {
        return unless(RpcException.BAD_PARAMETER, () -> hash("getblockhash", client.ask("getblockhash", height)));
    }

    /** Empty when the node answers with this error. */
    private static <T> Optional<T> unless(int code, Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (RpcException e) {
            if (e.code() == code) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** As {@link #genesis}, never held back: a block waits for it. */
    public Hash256 genesisUrgently() {
        return hash("getblockhash", client.askUrgently("getblockhash", 0));
    }

    public Hash256 bestBlock() {
        return hash("getbestblockhash", client.ask("getbestblockhash"));
    }

    public ChainState chainState() {
        JsonNode answer = client.askWarm(CHAIN_STATE);
        Fields fields = fields(CHAIN_STATE, answer);
        int height = fields.height("blocks");
        return new ChainState(
                fields.hash("bestblockhash"),
                height,
                fields.has("headers") ? fields.height("headers") : height,
                fields.has("initialblockdownload") && fields.flag("initialblockdownload"),
                warnings(answer.path("warnings")),
                fields.work());
    }

    /** One text in old nodes, a list of texts in new ones. */
    private static String warnings(JsonNode said) {
        Stream<JsonNode> all = said.isArray() ? said.valueStream() : Stream.of(said);
        return RpcMessage.excerpt(all.map(one -> one.asText("")).collect(Collectors.joining("; ")));
    }

    /** What the node says of a block, or empty when it has never heard of it. */
    public Optional<HeaderState> header(Hash256 hash) {
        return header(() -> client.askWarm(HEADER, hash.toString(), true));
    }

    /** As {@link #header}, never held back: a block waits for it. */
    public Optional<HeaderState> headerUrgently(Hash256 hash) {
        return header(() -> client.askUrgently(HEADER, hash.toString(), true));
    }

    private Optional<HeaderState> header(Supplier<JsonNode> call) {
        return unless(RpcException.NOT_FOUND, () -> {
            Fields fields = fields(HEADER, call.get());
            return new HeaderState(
                    fields.height("height"),
                    (int) fields.number("confirmations", -1, Integer.MAX_VALUE),
                    fields.work(),
                    fields.has("time") ? fields.number("time", 0, MAX_UINT32) : 0,
                    fields.has("mediantime") ? fields.number("mediantime", 0, MAX_UINT32) : 0,
                    fields.has("previousblockhash") ? fields.hash("previousblockhash") : null);
        });
    }

    /** Compact target of the next block, when it has this height and the node tells it, as Bitcoin Core does from 29 on. */
    public OptionalInt nextBits(int height) {
        try {
            JsonNode next = client.ask(MINING).path("next");
            return next.path("height").asInt() == height
                    ? OptionalInt.of(fields(MINING, next).bits())
                    : OptionalInt.empty();
        } catch (ForbiddenException | RpcException e) {
            return OptionalInt.empty();
        }
    }

    /** What the node has of a block: with {@code submitheader}, or while it downloads, it has headers of which the blocks are missing. */
    public BlockHolding holding(Hash256 block) {
        return unless(RpcException.NOT_FOUND, () -> client.ask(HEADER, block.toString(), true))
                .map(header -> holding(block, header))
                .orElse(BlockHolding.NOTHING);
    }

    private BlockHolding holding(Hash256 block, JsonNode header) {
        BigInteger work = fields(HEADER, header).work();
        if (header.path("confirmations").asInt() > 0) {
            return new BlockHolding(Part.CHAIN, work);
        }
        JsonNode transactions = header.path("nTx"); // older daemons do not say it
        boolean whole = transactions.isMissingNode() ? block(block).isPresent() : transactions.asInt() > 0;
        return new BlockHolding(whole ? Part.BLOCK : Part.HEADER, work);
    }

    /** The whole serialised block; empty when the node does not have it, or not any more. */
    public Optional<byte[]> block(Hash256 hash) {
        return bytes(BLOCK, hash, 0);
    }

    /** The 80 bytes of a header; empty when the node does not have it. */
    public Optional<byte[]> rawHeader(Hash256 hash) {
        return bytes(HEADER, hash, false) // of a merged block more follows
                .map(header -> Arrays.copyOf(header, Math.min(header.length, BlockHeader.BYTES)));
    }

    private Optional<byte[]> bytes(String method, Hash256 hash, Object raw) {
        try {
            return Optional.of(
                    Hex.decode(client.ask(method, hash.toString(), raw).asText()));
        } catch (RpcException e) {
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new NodeException(client.name() + " answered " + method + " with something that is no block", e);
        }
    }

    /**
     * True while the node knows a chain that is better than its own and has not built on it yet: then "not in the best
     * chain" only means "not yet". That is a chain that is higher and not looked at, or one that was good before the node
     * restarted and has more work. False, too, where {@code getchaintips} cannot be called.
     */
    public boolean isCatchingUp() {
        JsonNode tips;
        try {
            tips = tips();
        } catch (ForbiddenException e) {
            return false;
        }
        JsonNode active = highest(tips, "active");
        return tips.valueStream().anyMatch(tip -> heightOf(tip) > heightOf(active) && isPending(tip, active));
    }

    /** A missing node when no branch has this status. */
    private static JsonNode highest(JsonNode tips, String status) {
        return tips.valueStream()
                .filter(tip -> tip.path("status").asText().equals(status))
                .max(Comparator.comparingLong(CoinRpc::heightOf))
                .orElse(MissingNode.getInstance());
    }

    private static long heightOf(JsonNode tip) {
        return tip.path("height").asLong();
    }

    /** The branches that the node knows; none where it cannot tell. */
    private JsonNode tips() {
        return unless(RpcException.UNKNOWN_METHOD, () -> client.ask(TIPS)).orElse(MissingNode.getInstance());
    }

    private boolean isPending(JsonNode higher, JsonNode active) {
        return switch (higher.path("status").asText()) {
            case "headers-only", "valid-headers" -> true;
            case "valid-fork" ->
                work(higher).compareTo(work(active)) >= 0; // by height where nodes do not tell the work
            default -> false; // the node has refused it
        };
    }

    /**
     * The highest branch that the node has refused, if it has more work than the node's own chain: either somebody or a rule of
     * this node alone keeps it from the chain that others build on.
     */
    public Optional<RefusedBranch> refusedBranch() {
        JsonNode tips = tips();
        JsonNode refused = highest(tips, "invalid");
        if (refused.isMissingNode() || work(refused).compareTo(work(highest(tips, "active"))) <= 0) {
            return Optional.empty();
        }
        Fields fields = fields(TIPS, refused);
        return Optional.of(new RefusedBranch(fields.hash("hash"), fields.height("height")));
    }

    private BigInteger work(JsonNode tip) {
        return fields(HEADER, client.ask(HEADER, tip.path("hash").asText(), true))
                .work();
    }

    /**
     * @param rules that we understand, for example {@code segwit}
     */
    public NodeTemplate template(List<String> rules) {
        return parse(client.call(TEMPLATE, request(rules)), List.of(), null);
    }

    /** Work on a chain: with the rules that it has, for the algorithm that it is mined with. */
    public NodeTemplate template(Network network) {
        return parse(askForTemplate(network), network.rules().templateRules(), network);
    }

    private JsonNode askForTemplate(Network network) {
        Map<String, Object> request = request(network.rules().templateRules());
        if (!network.rules().demands().awaited().isEmpty()) {
            // Bitcoin ABC works its staker out for a long poll, and answers at once when that names another block
            request.put("longpollid", Hash256.ZERO + "0");
        }
        return network.rules().algorithms().size() > 1
                ? client.call(TEMPLATE, request, network.algorithm())
                : client.call(TEMPLATE, request);
    }

    private NodeTemplate parse(JsonNode answer, List<String> rules, @Nullable Network network) {
        return TemplateParser.parse(client.name() + ": " + TEMPLATE, answer, rules, network);
    }

    /**
     * What nodes ask of a block on this one at this moment, where a chain has such a rule.
     *
     * @return empty when the node builds on another block by now, or asks for nothing
     */
    public Optional<Target> blockTarget(Network network, Hash256 previousBlock) {
        Fields fields = fields(TEMPLATE, askForTemplate(network));
        return fields.hash("previousblockhash").equals(previousBlock)
                ? new DemandReader(fields, network).blockTarget()
                : Optional.empty();
    }

    private static Map<String, Object> request(List<String> rules) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("rules", rules);
        request.put("capabilities", List.of("coinbasevalue", "longpoll"));
        return request;
    }

    /** Whether the node's chain has such an address. */
    public boolean isAddress(String text) {
        return client.ask("validateaddress", text).path("isvalid").asBoolean(false);
    }

    /** What the node is; empty when it does not tell, or not us. */
    public Optional<DaemonVersion> version() {
        return DaemonVersion.of(programs());
    }

    /** As it names itself to others, with the programs that are built upon it; empty when it does not tell. */
    public String programs() {
        try {
            return client.ask("getnetworkinfo").path("subversion").asText("");
        } catch (ForbiddenException | RpcException e) {
            return "";
        }
    }

    /** The kind of chain in the node's words: {@code main}, {@code test}, {@code regtest}. */
    public String chainName() {
        return client.ask(CHAIN_STATE).path("chain").asText("");
    }

    /**
     * Waits until the node has another best block, but not longer than told. The node itself ends the wait: whoever asked may
     * be gone without leaving a thread of the node behind.
     *
     * @return the best block; empty when the node cannot tell because it has seen none since its start
     */
    public Optional<Hash256> awaitBlock(Duration atMost) {
        Duration patience = client.responseTimeout().plus(atMost);
        Hash256 tip = fields(WAIT, client.await(patience, WAIT, List.of(atMost.toMillis())))
                .hash("hash");
        return tip.equals(Hash256.ZERO) ? Optional.empty() : Optional.of(tip);
    }

    /**
     * Waits until the node has something newer than {@code longPollId}, or the time-out strikes.
     *
     * @return the new long poll id; empty when the node gave none
     * @deprecated without a new block or transaction the node goes on waiting after the caller has gone, and one of its few
     *     threads with it; {@link #awaitBlock} ends
     */
    @Deprecated
    public String awaitTemplate(List<String> rules, String longPollId, Duration timeout) {
        Map<String, Object> request = request(rules);
        request.put("longpollid", longPollId);
        return client.await(timeout, TEMPLATE, List.of(request))
                .path("longpollid")
                .asText("");
    }

    /** The node's verdict: empty means accepted, otherwise a word such as {@code duplicate} (BIP 22). */
    public String submitBlock(byte[] rawBlock, Duration timeout) {
        return submitBlock(rawBlock, timeout, () -> {});
    }

    /**
     * As {@link #submitBlock(byte[], Duration)}.
     *
     * @param beforeEnd returns when the node may have the whole block; run when all but the end of the call is sent
     */
    public String submitBlock(byte[] rawBlock, Duration timeout, Runnable beforeEnd) {
        JsonNode verdict = client.callUrgently(timeout, "submitblock", rawBlock, beforeEnd);
        if (verdict.isNull()) {
            return "";
        }
        if (!verdict.isTextual() || verdict.textValue().isEmpty()) {
            throw new NodeException(client.name() + " answers submitblock with neither null nor a word: "
                    + RpcMessage.excerpt(verdict.toString()));
        }
        return RpcMessage.excerpt(verdict.textValue());
    }

    /** The next block of a merged chain, which pays this address. */
    public MergedWork auxBlock(String address) {
        JsonNode answer = client.call(CREATE_AUX, address);
        Fields fields = fields(CREATE_AUX, answer);
        return new MergedWork(
                fields.hash("hash"),
                (int) fields.number("chainid", 0, MAX_CHAIN_ID),
                fields.hash("previousblockhash"),
                fields.height("height"),
                fields.bits(),
                fields.number("coinbasevalue", 0, Amount.MAX_UNITS));
    }

    /** Whether the node takes this AuxPoW for a block that {@link #auxBlock} gave; never held back. */
    public boolean submitAuxBlock(Hash256 block, byte[] proof) {
        JsonNode answer = client.askUrgently(SUBMIT_AUX, block.toString(), Hex.encode(proof));
        if (!answer.isBoolean()) {
            throw new NodeException(client.name() + " answers " + SUBMIT_AUX + " with neither true nor false: "
                    + RpcMessage.excerpt(answer.toString()));
        }
        return answer.booleanValue();
    }

    /** What the node has against a block without work (BIP 23): empty, or a word such as {@code bad-cb-amount}. */
    public String proposeBlock(byte[] rawBlock) {
        Map<String, Object> proposal = Map.of("mode", "proposal", "data", Hex.encode(rawBlock));
        return RpcMessage.excerpt(client.call(TEMPLATE, proposal).asText(""));
    }

    private Hash256 hash(String method, JsonNode value) {
        try {
            return Hash256.ofDisplay(value.asText());
        } catch (IllegalArgumentException e) {
            throw new NodeException(client.name() + " answers " + method + " with something that is no hash", e);
        }
    }

    private Fields fields(String method, JsonNode value) {
        return new Fields(client.name() + ": " + method, value);
    }
}
