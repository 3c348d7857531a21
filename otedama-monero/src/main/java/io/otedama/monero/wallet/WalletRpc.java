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
import java.util.stream.Stream;

/**
 * The calls that the pool makes to {@code monero-wallet-rpc}, all for account 0. Each blocks, and throws {@link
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

    List<Output> unspent() {
        List<Output> outputs = new ArrayList<>();
        for (JsonNode output :
                call("incoming_transfers", Map.of("transfer_type", "available")).path("transfers")) {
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

    /** Returns the unconfirmed transactions whose outputs to this wallet are in its balance. */
    Set<Hash256> unconfirmedIds() {
        return ids(call("get_transfers", Map.of("pending", true, "pool", true)), "pending", "pool");
    }

    /** Returns the unconfirmed transactions that this wallet has relayed. */
    Set<Hash256> pendingIds() {
        return ids(call("get_transfers", Map.of("pending", true)), "pending");
    }

    private static Set<Hash256> ids(JsonNode transfers, String... kinds) {
        return Stream.of(kinds)
                .flatMap(kind -> Streams.of(transfers.path(kind)))
                .map(entry -> Hash256.ofDisplay(entry.required("txid").asText()))
                .collect(Collectors.toSet());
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

    /** Returns the wallet's entry for an outgoing transaction, whose type is {@code out}, {@code pending} or {@code failed}. */
    Optional<JsonNode> outgoing(Hash256 txid) {
        try {
            for (JsonNode entry : call("get_transfer_by_txid", Map.of("txid", txid.toString()))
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
