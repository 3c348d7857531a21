package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.annotation.Internal;
import io.otedama.chain.Amount;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.DaemonVersion;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.internal.Streams;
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
 * Typed wrappers for the RPC calls that a pool makes to a coin daemon. Thread-safe. Each call blocks up to its time-out
 * and throws a {@link NodeException} if the response is missing or malformed.
 */
@Internal
public final class CoinRpc {
    /**
     * The phrase that marks the error for a template whose coinbase requirements the chain definition does not cover.
     */
    public static final String UNMET_DEMAND = "demands a coinbase that this pool does not make";

    private static final String GET_BLOCKCHAIN_INFO = "getblockchaininfo";
    private static final String GET_BLOCK = "getblock";
    private static final String GET_BLOCK_HEADER = "getblockheader";
    private static final String WAIT_FOR_NEW_BLOCK = "waitfornewblock";
    private static final String GET_MINING_INFO = "getmininginfo";
    private static final String GET_CHAIN_TIPS = "getchaintips";
    private static final String GET_BLOCK_TEMPLATE = "getblocktemplate";
    private static final String CREATE_AUX = "createauxblock";
    private static final String SUBMIT_AUX = "submitauxblock";
    private static final long MAX_UINT32 = 0xffff_ffffL;
    private static final int MAX_CHAIN_ID = 0xffff;

    private final JsonRpcClient client;

    public CoinRpc(JsonRpcClient client) {
        this.client = client;
    }

    /** Returns the hash of block 0, which identifies the chain. */
    public Hash256 genesis() {
        return hash("getblockhash", client.ask("getblockhash", 0));
    }

    /** Returns the hash of the block at a height in the daemon's best chain; empty if the chain is shorter. */
    public Optional<Hash256> blockAt(int height) {
        return emptyOnError(RpcException.BAD_PARAMETER, () -> hash("getblockhash", client.ask("getblockhash", height)));
    }

    /** Makes the call, returning empty if the node responds with this error code. */
    private static <T> Optional<T> emptyOnError(int code, Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (RpcException e) {
            if (e.code() == code) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Like {@link #genesis}, but bypasses the circuit breaker because a block submission depends on it. */
    public Hash256 genesisUrgently() {
        return hash("getblockhash", client.askUrgently("getblockhash", 0));
    }

    public Hash256 bestBlock() {
        return hash("getbestblockhash", client.ask("getbestblockhash"));
    }

    public ChainState chainState() {
        JsonNode response = client.callWarm(GET_BLOCKCHAIN_INFO);
        Fields fields = fields(GET_BLOCKCHAIN_INFO, response);
        int height = fields.height("blocks");
        return new ChainState(
                fields.hash("bestblockhash"),
                height,
                fields.has("headers") ? fields.height("headers") : height,
                fields.has("initialblockdownload") && fields.flag("initialblockdownload"),
                warnings(response.path("warnings")),
                fields.chainWork());
    }

    /** Joins the daemon's warnings, which are one string in old versions and an array in new ones. */
    private static String warnings(JsonNode warnings) {
        Stream<JsonNode> all = warnings.isArray() ? Streams.of(warnings) : Stream.of(warnings);
        return RpcMessage.excerpt(all.map(warning -> warning.asText("")).collect(Collectors.joining("; ")));
    }

    /** Returns a block's header state, or empty if the daemon does not know the block. */
    public Optional<HeaderState> header(Hash256 hash) {
        return header(() -> client.callWarm(GET_BLOCK_HEADER, hash.toString(), true));
    }

    /** Like {@link #header}, but bypasses the circuit breaker because a block submission depends on it. */
    public Optional<HeaderState> headerUrgently(Hash256 hash) {
        return header(() -> client.askUrgently(GET_BLOCK_HEADER, hash.toString(), true));
    }

    private Optional<HeaderState> header(Supplier<JsonNode> call) {
        return emptyOnError(RpcException.NOT_FOUND, () -> {
            Fields fields = fields(GET_BLOCK_HEADER, call.get());
            return new HeaderState(
                    fields.height("height"),
                    (int) fields.number("confirmations", -1, Integer.MAX_VALUE),
                    fields.chainWork(),
                    fields.has("time") ? fields.number("time", 0, MAX_UINT32) : 0,
                    fields.has("mediantime") ? fields.number("mediantime", 0, MAX_UINT32) : 0,
                    fields.has("previousblockhash") ? fields.hash("previousblockhash") : null);
        });
    }

    /**
     * Returns the compact target of the next block, if that block has this height and the daemon reports it (Bitcoin
     * Core 29 and later).
     */
    public OptionalInt nextBits(int height) {
        try {
            JsonNode next = client.ask(GET_MINING_INFO).path("next");
            return next.path("height").asInt() == height
                    ? OptionalInt.of(fields(GET_MINING_INFO, next).bits())
                    : OptionalInt.empty();
        } catch (ForbiddenException | RpcException e) {
            return OptionalInt.empty();
        }
    }

    /**
     * Returns how much of a block the daemon has. After {@code submitheader} or during a download it may have only the
     * header.
     */
    public BlockHolding holding(Hash256 block) {
        return emptyOnError(RpcException.NOT_FOUND, () -> client.ask(GET_BLOCK_HEADER, block.toString(), true))
                .map(header -> holding(block, header))
                .orElse(BlockHolding.NOTHING);
    }

    private BlockHolding holding(Hash256 block, JsonNode header) {
        BigInteger work = fields(GET_BLOCK_HEADER, header).chainWork();
        if (header.path("confirmations").asInt() > 0) {
            return new BlockHolding(Part.CHAIN, work);
        }
        JsonNode transactions = header.path("nTx"); // Older daemons do not report nTx.
        boolean hasFullBlock = transactions.isMissingNode() ? block(block).isPresent() : transactions.asInt() > 0;
        return new BlockHolding(hasFullBlock ? Part.BLOCK : Part.HEADER, work);
    }

    /** Returns the serialised block; empty if the node does not have it, or no longer has it. */
    public Optional<byte[]> block(Hash256 hash) {
        return fetchBytes(GET_BLOCK, hash, 0);
    }

    /** Returns the 80-byte header; empty if the node does not have it. */
    public Optional<byte[]> rawHeader(Hash256 hash) {
        return fetchBytes(GET_BLOCK_HEADER, hash, false) // A merge-mined block's header is followed by its AuxPoW.
                .map(header -> Arrays.copyOf(header, Math.min(header.length, BlockHeader.BYTES)));
    }

    private Optional<byte[]> fetchBytes(String method, Hash256 hash, Object raw) {
        try {
            return Optional.of(
                    Hex.decode(client.ask(method, hash.toString(), raw).asText()));
        } catch (RpcException e) {
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new NodeException(client.name() + " responded to " + method + " with data that is not a block", e);
        }
    }

    /**
     * Returns whether the daemon knows a better chain that it has not connected yet, so that "not in the best chain"
     * may be temporary.
     */
    public boolean isCatchingUp() {
        SyncStatus status = chainState().sync(false, this::tipsIfPermitted);
        return status == SyncStatus.BEHIND || status == SyncStatus.DOWNLOADING;
    }

    /** Returns the daemon's chain tips; none if {@code getchaintips} is unknown or forbidden. */
    public JsonNode tipsIfPermitted() {
        try {
            return tips();
        } catch (ForbiddenException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the highest chain tip with this status, or a {@code MissingNode} if there is none. */
    private static JsonNode highest(JsonNode tips, String status) {
        return Streams.of(tips)
                .filter(tip -> tip.path("status").asText().equals(status))
                .max(Comparator.comparingLong(CoinRpc::heightOf))
                .orElse(MissingNode.getInstance());
    }

    private static long heightOf(JsonNode tip) {
        return tip.path("height").asLong();
    }

    /** Returns the node's chain tips; none if it does not support {@code getchaintips}. */
    private JsonNode tips() {
        return emptyOnError(RpcException.UNKNOWN_METHOD, () -> client.ask(GET_CHAIN_TIPS))
                .orElse(MissingNode.getInstance());
    }

    /**
     * Returns the highest branch that the daemon considers invalid, if it has more work than the daemon's own chain. In
     * that case an operator's {@code invalidateblock} or a differing consensus rule keeps the daemon off the network's
     * chain.
     */
    public Optional<RefusedBranch> refusedBranch() {
        JsonNode tips = tips();
        JsonNode invalidTip = highest(tips, "invalid");
        if (invalidTip.isMissingNode() || chainWork(invalidTip).compareTo(chainWork(highest(tips, "active"))) <= 0) {
            return Optional.empty();
        }
        Fields fields = fields(GET_CHAIN_TIPS, invalidTip);
        return Optional.of(new RefusedBranch(fields.hash("hash"), fields.height("height")));
    }

    private BigInteger chainWork(JsonNode tip) {
        return fields(
                        GET_BLOCK_HEADER,
                        client.ask(GET_BLOCK_HEADER, tip.path("hash").asText(), true))
                .chainWork();
    }

    /**
     * Fetches a block template.
     *
     * @param rules the rules that the client supports, for example {@code segwit}
     */
    public NodeTemplate template(List<String> rules) {
        TransactionMapper mapper = TemplateParser.transactionMapper(null, List.of());
        return parse(client.call(mapper, GET_BLOCK_TEMPLATE, List.of(request(rules))), List.of(), null);
    }

    /** Fetches a block template with the chain's rules and mining algorithm. */
    public NodeTemplate template(Network network) {
        return template(network, List.of());
    }

    /** Like {@link #template(Network)}, but shares the transactions that an earlier template has too. */
    @Internal
    public NodeTemplate template(Network network, List<TemplateTransaction> known) {
        return parse(requestTemplate(network, known), network.rules().templateRules(), network);
    }

    private JsonNode requestTemplate(Network network, List<TemplateTransaction> known) {
        Map<String, Object> request = request(network.rules().templateRules());
        if (!network.rules().demands().awaited().isEmpty()) {
            // Bitcoin ABC computes the staking payee for a long poll, and responds at once if the ID names another
            // block.
            request.put("longpollid", Hash256.ZERO + "0");
        }
        boolean namesAlgorithm = network.rules().algorithms().size() > 1;
        return client.call(
                TemplateParser.transactionMapper(network, known),
                GET_BLOCK_TEMPLATE,
                namesAlgorithm ? List.of(request, network.algorithm()) : List.of(request));
    }

    private NodeTemplate parse(JsonNode response, List<String> rules, @Nullable Network network) {
        return TemplateParser.parse(client.name() + ": " + GET_BLOCK_TEMPLATE, response, rules, network);
    }

    /**
     * Returns the target that nodes currently require of a block on this parent, for chains with a real-time target
     * rule.
     *
     * @return empty if the daemon's tip has changed or it reports no such target
     */
    public Optional<Target> blockTarget(Network network, Hash256 previousBlock) {
        Fields fields = fields(GET_BLOCK_TEMPLATE, requestTemplate(network, List.of()));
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

    /** Returns whether the text is a valid address on the daemon's chain. */
    public boolean isAddress(String text) {
        return client.ask("validateaddress", text).path("isvalid").asBoolean(false);
    }

    /** Returns the daemon's software and version; empty if it does not report them or the call is forbidden. */
    public Optional<DaemonVersion> version() {
        return DaemonVersion.of(programs());
    }

    /** Returns the daemon's user agent, which includes any software derived from it; empty if it is not reported. */
    public String programs() {
        try {
            return client.ask("getnetworkinfo").path("subversion").asText("");
        } catch (ForbiddenException | RpcException e) {
            return "";
        }
    }

    /** Returns how many peers the daemon has, or -1 if it does not say. It serves diagnostics, and so never throws. */
    public int peers() {
        try {
            return client.ask("getnetworkinfo").path("connections").asInt(-1);
        } catch (NodeException e) {
            return -1;
        }
    }

    /** Returns the daemon's name for its network, such as {@code main}, {@code test} or {@code regtest}. */
    public String chainName() {
        return client.ask(GET_BLOCKCHAIN_INFO).path("chain").asText("");
    }

    /**
     * Waits until the daemon's tip changes, for at most the given time. The daemon enforces the time-out, so a caller
     * that disappears does not leave an RPC thread blocked.
     *
     * @return the best block; empty if the daemon has seen no block since it started
     */
    public Optional<Hash256> awaitBlock(Duration timeout) {
        return awaitBlock(timeout, List.of(timeout.toMillis()));
    }

    /**
     * Like {@link #awaitBlock(Duration)}, but returns at once if the daemon's tip already differs from {@code currentTip}.
     *
     * @throws RpcException if the daemon lacks that parameter, as Bitcoin Core does before version 30
     */
    @Internal
    public Optional<Hash256> awaitBlockAfter(Hash256 currentTip, Duration timeout) {
        return awaitBlock(timeout, List.of(timeout.toMillis(), currentTip.toString()));
    }

    private Optional<Hash256> awaitBlock(Duration timeout, List<?> params) {
        Duration responseTimeout = client.responseTimeout().plus(timeout);
        Hash256 tip = fields(WAIT_FOR_NEW_BLOCK, client.await(responseTimeout, WAIT_FOR_NEW_BLOCK, params))
                .hash("hash");
        return tip.equals(Hash256.ZERO) ? Optional.empty() : Optional.of(tip);
    }

    /**
     * Waits until the daemon has a template newer than {@code longPollId}, or the time-out expires.
     *
     * @return the new long poll ID; empty if the daemon returned none
     * @deprecated without a new block or transaction, this keeps one of the daemon's few RPC threads blocked after the
     *     caller has gone; use {@link #awaitBlock}
     */
    @Deprecated
    public String awaitTemplate(List<String> rules, String longPollId, Duration timeout) {
        Map<String, Object> request = request(rules);
        request.put("longpollid", longPollId);
        return client.await(timeout, GET_BLOCK_TEMPLATE, List.of(request))
                .path("longpollid")
                .asText("");
    }

    /** Prepares the JVM for the first {@link #submitBlock}, without calling a daemon. */
    @Internal
    public static void warmUpSubmission() {
        RpcMessage.warmUpHexRequest();
    }

    /**
     * Submits a block and returns the node's verdict: empty if it was accepted, otherwise a reason such as
     * {@code duplicate} (BIP 22).
     */
    public String submitBlock(byte[] rawBlock, Duration timeout) {
        return submitBlock(rawBlock, timeout, () -> {});
    }

    /**
     * Like {@link #submitBlock(byte[], Duration)}, but holds back the end of the request.
     *
     * @param beforeEnd runs when all but the end of the request has been sent; the request is completed when it returns
     */
    public String submitBlock(byte[] rawBlock, Duration timeout, Runnable beforeEnd) {
        JsonNode verdict = client.callUrgently(timeout, "submitblock", rawBlock, beforeEnd);
        if (verdict.isNull()) {
            return "";
        }
        if (!verdict.isTextual() || verdict.textValue().isEmpty()) {
            throw new NodeException(client.name() + " responded to submitblock with neither null nor a string: "
                    + RpcMessage.excerpt(verdict.toString()));
        }
        return RpcMessage.excerpt(verdict.textValue());
    }

    /** Creates the next block of a merge-mined chain, paying this address. */
    public MergedWork auxBlock(String address) {
        JsonNode response = client.call(CREATE_AUX, address);
        Fields fields = fields(CREATE_AUX, response);
        return new MergedWork(
                fields.hash("hash"),
                (int) fields.number("chainid", 0, MAX_CHAIN_ID),
                fields.hash("previousblockhash"),
                fields.height("height"),
                fields.bits(),
                fields.number("coinbasevalue", 0, Amount.MAX_UNITS));
    }

    /**
     * Submits the AuxPoW for a block from {@link #auxBlock} and returns whether it was accepted. Bypasses the circuit
     * breaker.
     */
    public boolean submitAuxBlock(Hash256 block, byte[] proof) {
        JsonNode response = client.askUrgently(SUBMIT_AUX, block.toString(), Hex.encode(proof));
        if (!response.isBoolean()) {
            throw new NodeException(client.name() + " responded to " + SUBMIT_AUX + " with neither true nor false: "
                    + RpcMessage.excerpt(response.toString()));
        }
        return response.booleanValue();
    }

    /**
     * Proposes a block without proof of work (BIP 23). Returns an empty string if it is valid, otherwise a reason such
     * as {@code bad-cb-amount}.
     */
    public String proposeBlock(byte[] rawBlock) {
        return propose(rawBlock, false);
    }

    /**
     * Like {@link #proposeBlock}, for a caller that is in no hurry: templates go first. A reverse proxy that rejects the
     * block for its size would reject a found one too, so that is returned as the reason.
     */
    @Internal
    public String proposeInBackground(byte[] rawBlock) {
        try {
            return propose(rawBlock, true);
        } catch (RpcMessage.TooLongException e) {
            return e.problem();
        }
    }

    private String propose(byte[] rawBlock, boolean inBackground) {
        JsonNode verdict = client.propose(GET_BLOCK_TEMPLATE, rawBlock, inBackground);
        if (verdict.isObject()) {
            // A daemon that predates proposals ignores the mode, which must not pass for acceptance.
            throw new RpcException(
                    client.name(),
                    GET_BLOCK_TEMPLATE,
                    RpcException.BAD_PARAMETER,
                    "it returns a template instead of judging the block");
        }
        return RpcMessage.excerpt(verdict.asText(""));
    }

    private Hash256 hash(String method, JsonNode value) {
        try {
            return Hash256.ofDisplay(value.asText());
        } catch (IllegalArgumentException e) {
            throw new NodeException(client.name() + " responded to " + method + " with a value that is not a hash", e);
        }
    }

    private Fields fields(String method, JsonNode value) {
        return new Fields(client.name() + ": " + method, value);
    }
}
