package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Streams;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.rpc.MoneroRpcException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The calls that the pool makes to {@code monero-wallet-rpc}, for account 0 unless stated otherwise. Each blocks, and throws {@link
 * NodeException} if it fails and {@link IllegalArgumentException} if the response is malformed.
 */
final class WalletRpc implements AutoCloseable {
    /** Signing many inputs, storing a large wallet or scanning many blocks takes a while. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    // From wallet_rpc_server_error_codes.h
    private static final int WRONG_ADDRESS = -2;
    private static final int WRONG_TXID = -8;
    private static final int WATCH_ONLY = -29;
    private static final int ATTRIBUTE_NOT_FOUND = -45;

    private final MoneroRpc rpc;

    /**
     * An unspent output of the wallet.
     *
     * @param unlocked whether it is deep enough in the chain to be spent
     */
    record Output(Hash256 keyImage, long amount, boolean unlocked, boolean frozen) {}

    WalletRpc(URI url) {
        this.rpc = new MoneroRpc("wallet", url, TIMEOUT);
    }

    String name() {
        return rpc.name();
    }

    JsonNode call(String method, Map<String, ?> parameters) {
        return rpc.call(method, parameters);
    }

    /** Makes the wallet scan the blocks and the mempool of its daemon. */
    void refresh() {
        try {
            call("refresh", Map.of());
        } catch (MoneroRpcException e) {
            // The first call after the wallet's daemon restarts fails on the dead connection.
            call("refresh", Map.of());
        }
    }

    /** Returns the height of the last block that the wallet has scanned. */
    int height() {
        return call("get_height", Map.of()).required("height").asInt() - 1;
    }

    /** Writes the wallet's state to its file. Whatever changed since is lost if the wallet is killed. */
    void store() {
        call("store", Map.of());
    }

    /** Returns whether this is the primary address or a subaddress, of any account, or an integrated form of the former. */
    boolean hasAddress(String address) {
        try {
            return call("get_address_index", Map.of("address", address)).has("index");
        } catch (MoneroRpcException e) {
            if (e.code() == WRONG_ADDRESS) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the balance of each account but 0, by its index. */
    Map<Integer, Long> otherAccounts() {
        return Streams.of(call("get_accounts", Map.of()).path("subaddress_accounts"))
                .filter(account -> account.required("account_index").asInt() != 0)
                .collect(Collectors.toMap(
                        account -> account.required("account_index").asInt(),
                        account -> account.required("balance").asLong()));
    }

    List<Output> unspent() {
        return unspent(0);
    }

    List<Output> unspentInAllAccounts() {
        List<Output> outputs = new ArrayList<>(unspent());
        otherAccounts().forEach((account, balance) -> outputs.addAll(balance > 0 ? unspent(account) : List.of()));
        return outputs;
    }

    private List<Output> unspent(int account) {
        List<Output> outputs = new ArrayList<>();
        for (JsonNode output : call(
                        "incoming_transfers", Map.of("transfer_type", "available", "account_index", account))
                .path("transfers")) {
            String image = output.path("key_image").asText();
            if (!image.isEmpty()) { // A view-only wallet has no key images.
                outputs.add(new Output(
                        Hash256.ofDisplay(image),
                        output.required("amount").asLong(),
                        output.required("unlocked").asBoolean(),
                        output.required("frozen").asBoolean()));
            }
        }
        return outputs;
    }

    /** Returns the sum of the block rewards above a height that have not unlocked yet. */
    long lockedRewards(int aboveHeight) {
        return Streams.of(call("get_transfers", Map.of("in", true, "filter_by_height", true, "min_height", aboveHeight))
                        .path("in"))
                .filter(entry -> entry.path("type").asText().equals("block")
                        && entry.path("locked").asBoolean())
                .mapToLong(entry -> entry.required("amount").asLong())
                .sum();
    }

    /**
     * The unconfirmed transactions whose outputs to this wallet are in its balance.
     *
     * @param relayed those that this wallet has relayed
     * @param incoming the amounts of those that it takes for payments from others
     */
    record Unconfirmed(Set<Hash256> relayed, Map<Hash256, Long> incoming) {}

    /** Lists the mempool, which also updates the balance. */
    Unconfirmed unconfirmed() {
        JsonNode transfers = call("get_transfers", Map.of("pending", true, "pool", true));
        return new Unconfirmed(
                Streams.of(transfers.path("pending")).map(WalletRpc::txid).collect(Collectors.toSet()),
                Streams.of(transfers.path("pool"))
                        .collect(Collectors.toMap(
                                WalletRpc::txid,
                                entry -> entry.required("amount").asLong(),
                                Long::sum)));
    }

    static Hash256 txid(JsonNode entry) {
        return Hash256.ofDisplay(entry.required("txid").asText());
    }

    boolean isMultisig() {
        return call("is_multisig", Map.of()).path("multisig").asBoolean();
    }

    /**
     * Detects a view-only wallet by the error for an empty signing request, which every wallet rejects. Unlike
     * {@code query_key}, this cannot disclose the spend key.
     */
    boolean isViewOnly() {
        try {
            call("sign_transfer", Map.of("unsigned_txset", ""));
            return false;
        } catch (MoneroRpcException e) {
            return e.code() == WATCH_ONLY;
        }
    }

    /** Returns whether the wallet has the output with this key image, spent or not. */
    boolean hasOutput(Hash256 keyImage) {
        try {
            call("frozen", Map.of("key_image", keyImage.toString()));
            return true;
        } catch (MoneroRpcException e) {
            if (e.reason().contains("Key image not found")) { // This error has no code of its own.
                return false;
            }
            throw e;
        }
    }

    /** Returns the wallet's entry for a transaction that any account has sent, whose type is {@code out}, {@code pending} or {@code failed}. */
    Optional<JsonNode> outgoing(Hash256 txid) {
        return outgoing(txid, 0)
                .or(() -> otherAccounts().keySet().stream()
                        .flatMap(account -> outgoing(txid, account).stream())
                        .findFirst());
    }

    /** Whether the coins of an {@link #outgoing} entry were part of the pool's funds. */
    static boolean isFromPoolAccount(JsonNode entry) {
        return entry.at("/subaddr_index/major").asInt() == 0;
    }

    private Optional<JsonNode> outgoing(Hash256 txid, int account) {
        try {
            for (JsonNode entry : call(
                            "get_transfer_by_txid", Map.of("txid", txid.toString(), "account_index", account))
                    .path("transfers")) {
                if (List.of("out", "pending", "failed")
                        .contains(entry.path("type").asText())) {
                    return Optional.of(entry);
                }
            }
        } catch (MoneroRpcException e) {
            if (e.code() != WRONG_TXID) {
                throw e;
            }
        }
        return Optional.empty();
    }

    /** Reads one of the attributes that the pool stores in the wallet's file. */
    Optional<String> attribute(String key) {
        try {
            return Optional.of(call("get_attribute", Map.of("key", "otedama." + key))
                    .required("value")
                    .asText());
        } catch (MoneroRpcException e) {
            if (e.code() == ATTRIBUTE_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    void setAttribute(String key, String value) {
        call("set_attribute", Map.of("key", "otedama." + key, "value", value));
    }

    @Override
    public void close() {
        rpc.close();
    }
}
