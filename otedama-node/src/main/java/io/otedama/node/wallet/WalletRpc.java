package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.UnauthorizedException;
import io.otedama.node.wallet.PhantomOutputs.Proof;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TxOutPoint;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Typed wrappers for the RPC calls that payments need. An error response becomes an {@link RpcException}; no response,
 * or an invalid one, becomes a {@link WalletException}. Calls run on the caller's thread.
 */
final class WalletRpc {
    private static final int ANY_CONFIRMATIONS = 9_999_999;
    private static final int RECENT_ENTRIES = 5_000;

    /**
     * How many times longer than another call a page of the history may take. For each output of an unconfirmed
     * payment, the daemon examines all of its inputs. It also finishes a call whose caller has gone, so giving up and
     * asking again would occupy one RPC thread after another.
     */
    private static final int HISTORY_TIMEOUT_FACTOR = 20;

    /** The depth at which a block is safe from ordinary reorganisations. */
    static final int SETTLED_DEPTH = 6;

    private final JsonRpcClient client;
    private final boolean segwit;
    private final int decimals;
    private final PoolClock clock;
    private final PhantomOutputs phantoms;
    private WalletCapabilities capabilities = WalletCapabilities.CURRENT;

    /** When the history call in progress began, if there is one. */
    private volatile @Nullable Long historySinceNs;

    WalletRpc(JsonRpcClient client, ChainRules chain, PoolClock clock) {
        this.clock = clock;
        this.client = client;
        this.segwit = chain.segwit();
        this.decimals = chain.decimals();
        this.phantoms = new PhantomOutputs(this, chain);
    }

    /** See {@link PhantomOutputs}. */
    Proof prove(JsonNode entry) {
        return phantoms.prove(entry);
    }

    /** Detects which RPC features the daemon has. */
    void detectCapabilities() {
        capabilities = WalletCapabilities.detect(this);
    }

    /** Returns the features found by the last {@link #detectCapabilities}. */
    WalletCapabilities capabilities() {
        return capabilities;
    }

    /** Returns whether the type of a change address can be chosen. */
    boolean supportsChangeType() {
        return segwit && capabilities.hasChangeType();
    }

    /** Returns {@code host:port}. */
    String name() {
        return client.name();
    }

    /** See {@link JsonRpcClient#daemonName}. */
    String daemonName() {
        return client.daemonName();
    }

    boolean isSigner() {
        return client.isSigner();
    }

    JsonNode call(String method, Object... params) {
        return translateErrors(() -> client.call(method, params));
    }

    /** Returns entries of the wallet's history, oldest first, after skipping the given number of newest ones. */
    JsonNode history(int count, int skip) {
        Duration timeout = client.responseTimeout().multipliedBy(HISTORY_TIMEOUT_FACTOR);
        historySinceNs = clock.nanoTime();
        try {
            return translateErrors(() -> client.call(timeout, "listtransactions", List.of("*", count, skip)));
        } finally {
            historySinceNs = null;
        }
    }

    /** Returns how long the history call in progress has taken, if any other call would have timed out. Thread-safe. */
    Optional<Duration> overdueHistory() {
        return Optional.ofNullable(historySinceNs)
                .map(since -> Duration.ofNanos(clock.nanoTime() - since))
                .filter(waited -> waited.compareTo(client.responseTimeout()) > 0);
    }

    private static JsonNode translateErrors(Supplier<JsonNode> call) {
        try {
            return call.get();
        } catch (RpcException e) {
            throw e;
        } catch (UnauthorizedException | ForbiddenException e) {
            throw new WalletException(Reason.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (NodeException e) {
            throw new WalletException(Reason.UNREACHABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the confirmed, mature, unlocked UTXOs on the base chain. */
    List<UnspentCoin> unspent() {
        return spendable(call("listunspent", 1, ANY_CONFIRMATIONS, List.of(), false), coin -> true);
    }

    /**
     * Like {@link #unspent()}, with the unconfirmed change of the wallet's own transactions. The daemon's {@code safe} flag
     * would miss the change of a {@code bumpfee}, and all change under {@code spendzeroconfchange=0}.
     */
    List<UnspentCoin> unspentWithChange() {
        // Anyone can send the wallet a transaction with thousands of outputs, and each lookup lists them all.
        Map<String, Boolean> isChangeByTxid = new HashMap<>();
        return spendable(
                allUnspent(),
                coin -> coin.path("confirmations").asInt(0) > 0
                        || isChangeByTxid.computeIfAbsent(coin.path("txid").asText(), txid -> isChange(coin)));
    }

    /** Lists every UTXO that is not locked, whether or not the pool can spend it. */
    JsonNode allUnspent() {
        return call("listunspent", 0, ANY_CONFIRMATIONS, List.of(), true);
    }

    /**
     * Returns whether the UTXO is the wallet's own change. The wallet reports a fee only for transactions that spend
     * its own UTXOs.
     */
    private boolean isChange(JsonNode coin) {
        return tryDecode(() -> hash("listunspent", coin.path("txid")))
                .flatMap(txid ->
                        find(txid).filter(transaction -> transaction.has("fee") && !isReplaced(txid, transaction)))
                .isPresent();
    }

    /** The wallet lists a replaced transaction's outputs until it has processed its node's notifications. */
    private boolean isReplaced(Hash256 txid, JsonNode transaction) {
        return !transaction.path("walletconflicts").isEmpty()
                && transaction.path("confirmations").asInt(0) < 1
                && !isInMempool(txid);
    }

    private List<UnspentCoin> spendable(JsonNode unspent, Predicate<JsonNode> filter) {
        List<UnspentCoin> coins = new ArrayList<>();
        for (JsonNode entry : unspent) {
            // A Litecoin MWEB coin has no output index.
            if (entry.path("vout").isIntegralNumber()
                    && entry.path("spendable").asBoolean(true)
                    && filter.test(entry)
                    && prove(entry) == Proof.REAL) {
                tryDecode(() -> new UnspentCoin(
                                outPoint("listunspent", entry),
                                units("listunspent", entry.path("amount")),
                                UnspentCoin.inputBytesOf(
                                        entry.path("scriptPubKey").asText())))
                        .ifPresent(coins::add);
            }
        }
        return coins;
    }

    /**
     * Decodes part of one list entry, so that an entry in an unknown format does not make the whole list unusable.
     *
     * @param value must make no RPC call, whose failure would be mistaken for a decoding error
     * @return empty if it cannot be decoded
     */
    static <T> Optional<T> tryDecode(Supplier<T> value) {
        return withFallback(() -> Optional.of(value.get()), Optional.empty());
    }

    List<TxOutPoint> locked() {
        return outPoints("listlockunspent", call("listlockunspent"));
    }

    /** Decodes a list of outpoints, skipping Litecoin MWEB coins. */
    List<TxOutPoint> outPoints(String method, JsonNode list) {
        return Streams.of(list)
                .filter(entry -> entry.path("vout").isIntegralNumber())
                .map(entry -> outPoint(method, entry))
                .toList();
    }

    JsonNode lockUnspent(boolean unlock, List<TxOutPoint> coins) {
        return call("lockunspent", unlock, parameters(coins));
    }

    /** Locks without repeating the call, so that "already locked" can only mean that another program was first. */
    void lockOnce(List<TxOutPoint> coins) {
        var unused = translateErrors(() -> client.callOnce("lockunspent", false, parameters(coins)));
    }

    private static List<Map<String, Object>> parameters(List<TxOutPoint> coins) {
        return coins.stream()
                .<Map<String, Object>>map(
                        coin -> Map.of("txid", coin.txid().toString(), "vout", Integer.toUnsignedLong(coin.index())))
                .toList();
    }

    /** Returns the daemon's list of methods, or the help for one method; empty if it is unavailable or forbidden. */
    String help(String... call) {
        Supplier<String> help = () -> call("help", (Object[]) call).asText();
        return withFallback(
                () -> emptyOnError(RpcException.UNKNOWN_METHOD, help).orElse(""), "");
    }

    /** Takes a change address from the keypool; empty if the call is forbidden or the keypool is exhausted. */
    Optional<String> newChangeAddress() {
        Object[] type = supportsChangeType() ? new Object[] {"bech32"} : new Object[0]; // never a Litecoin MWEB address
        return Optional.of(callIfAvailable("getrawchangeaddress", type))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText);
    }

    /** Returns whether an address belongs to the wallet; empty if the daemon does not report it. */
    Optional<Boolean> isMine(String address) {
        for (String method : List.of("getaddressinfo", "validateaddress")) { // older daemons only have the second
            JsonNode isMine = callIfAvailable(method, address).path("ismine");
            if (isMine.isBoolean()) {
                return Optional.of(isMine.booleanValue());
            }
        }
        return Optional.empty();
    }

    /** Makes a call, returning a {@code MissingNode} if the daemon forbids it or responds with an error. */
    private JsonNode callIfAvailable(String method, Object... params) {
        try {
            return withFallback(() -> call(method, params), MissingNode.getInstance());
        } catch (RpcException e) {
            return MissingNode.getInstance();
        }
    }

    /** Looks up an unspent output in the UTXO set and the mempool; empty if it is spent or does not exist. */
    Optional<JsonNode> unspentOutput(Hash256 txid, int index) {
        JsonNode found = call("gettxout", txid.toString(), Integer.toUnsignedLong(index), true);
        return found.isNull() ? Optional.empty() : Optional.of(found);
    }

    Hash256 blockAt(int height) {
        return hash("getblockhash", call("getblockhash", height));
    }

    int tipHeight() {
        return height(hash("getbestblockhash", call("getbestblockhash")));
    }

    /** Returns the block {@link #SETTLED_DEPTH} below the tip; empty if the chain is too short or the calls are forbidden. */
    Optional<Hash256> settledBlock() {
        int settled = withFallback(this::tipHeight, 0) - SETTLED_DEPTH;
        return settled > 0 ? withFallback(() -> Optional.of(blockAt(settled)), Optional.empty()) : Optional.empty();
    }

    byte[] bytes(String method, JsonNode hex) {
        return read(method, "hexadecimal", () -> Hex.decode(hex.asText()));
    }

    PaymentTransaction transaction(String method, byte[] raw) {
        try {
            return PaymentTransaction.parse(raw);
        } catch (IllegalArgumentException e) {
            throw invalidResponse(method, "an unusable transaction: " + e.getMessage());
        }
    }

    /** Checks that the daemon computes the same txid for these bytes. */
    void requireTxid(byte[] raw, Hash256 txid) {
        JsonNode decoded = call("decoderawtransaction", Hex.encode(raw));
        requireTxid("decoderawtransaction", decoded.path("txid"), txid);
    }

    private void requireTxid(String method, JsonNode response, Hash256 txid) {
        Hash256 actual = hash(method, response);
        if (!actual.equals(txid)) {
            throw invalidResponse(method, "txid " + actual + " instead of " + txid);
        }
    }

    void send(byte[] raw, Hash256 txid) {
        String hex = Hex.encode(raw);
        // Bypass an older daemon's high-fee check, which could only fail after journaling; the plan has its own limit
        JsonNode response = capabilities.testsMempoolAccept()
                ? call("sendrawtransaction", hex)
                : call("sendrawtransaction", hex, true);
        requireTxid("sendrawtransaction", response, txid);
    }

    /** Returns the result of {@code gettransaction}; empty if the wallet does not know the transaction. */
    Optional<JsonNode> find(Hash256 txid) {
        return callOrEmptyIfUnknown("gettransaction", txid.toString());
    }

    boolean isInMempool(Hash256 txid) {
        return callOrEmptyIfUnknown("getmempoolentry", txid.toString()).isPresent();
    }

    private Optional<JsonNode> callOrEmptyIfUnknown(String method, Object... params) {
        return emptyOnError(RpcException.NOT_FOUND, () -> call(method, params));
    }

    /** Makes the call, returning empty if the daemon responds with this error code. */
    static <T> Optional<T> emptyOnError(int code, Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (RpcException e) {
            if (e.code() == code) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Makes the call, returning {@code fallback} if it is forbidden or its response is invalid. */
    static <T> T withFallback(Supplier<T> call, T fallback) {
        try {
            return call.get();
        } catch (WalletException e) {
            if (e.reason() == Reason.REFUSED) {
                return fallback;
            }
            throw e;
        }
    }

    /** Returns whether the UTXO has been spent in the mempool or the chain, or does not exist. */
    boolean isSpent(TxOutPoint coin) {
        return unspentOutput(coin.txid(), coin.index()).isEmpty();
    }

    /** Returns whether the daemon has the header of a block, on any branch. */
    boolean knowsBlock(Hash256 block) {
        return callOrEmptyIfUnknown("getblockheader", block.toString(), true).isPresent();
    }

    /** Returns the txids of a block; empty if it is pruned or the call is forbidden. */
    Optional<List<String>> transactionsOf(String block) {
        return Optional.of(callIfAvailable("getblock", block).path("tx"))
                .filter(JsonNode::isArray)
                .map(txids -> Streams.of(txids).map(JsonNode::asText).toList());
    }

    boolean isOrphaned(Hash256 block) {
        return callOrEmptyIfUnknown("getblockheader", block.toString(), true)
                .filter(header -> header.path("confirmations").asInt() < 0)
                .isPresent();
    }

    int height(Hash256 block) {
        return call("getblockheader", block.toString(), true).path("height").asInt(-1);
    }

    /** Returns the txids of the wallet's latest sends, newest last. */
    List<Hash256> recentSends() {
        return Streams.of(history(RECENT_ENTRIES, 0))
                .filter(entry -> entry.path("category").asText().equals("send")
                        && entry.path("txid").isTextual())
                .map(entry -> hash("listtransactions", entry.path("txid")))
                .distinct()
                .toList();
    }

    TxOutPoint outPoint(String method, JsonNode entry) {
        return new TxOutPoint(
                hash(method, entry.path("txid")), (int) entry.path("vout").asLong());
    }

    Hash256 hash(String method, JsonNode text) {
        return read(method, "a hash", () -> Hash256.ofDisplay(text.asText()));
    }

    long units(String method, JsonNode coins) {
        return read(
                method,
                "an amount",
                () -> new BigDecimal(coins.asText()).movePointRight(decimals).longValueExact());
    }

    private <T> T read(String method, String expected, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw invalidResponse(method, "a value that is not " + expected);
        }
    }

    /** Formats base units as the decimal amount that the daemon expects. */
    String formatAmount(long units) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }

    WalletException invalidResponse(String method, String what) {
        return new WalletException(Reason.REFUSED, name() + " responded to " + method + " with " + what);
    }

    /**
     * A spendable UTXO of the wallet.
     *
     * @param amount in base units
     */
    record UnspentCoin(TxOutPoint outPoint, long amount, int inputBytes) {
        UnspentCoin(TxOutPoint outPoint, long amount) {
            this(outPoint, amount, CoinSelection.INPUT_BYTES);
        }

        /** Returns the usual virtual size of an input that spends this script, which is given in hex. */
        static int inputBytesOf(String script) {
            if (script.startsWith("0014")) {
                return 68; // P2WPKH
            }
            if (script.startsWith("0020")) {
                return 105; // P2WSH, as 2-of-3 multisig
            }
            if (script.startsWith("5120")) {
                return 58; // P2TR
            }
            return script.startsWith("a914") ? 91 : CoinSelection.INPUT_BYTES; // P2SH usually wraps P2WPKH
        }
    }
}
