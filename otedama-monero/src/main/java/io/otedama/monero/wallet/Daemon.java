package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.monero.chain.TransactionBlob;
import io.otedama.monero.rpc.BlockLookup;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.BroadcastResult.Outcome;
import io.otedama.spi.ChainView.BlockPosition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One {@code monerod}, for the duration of one wallet operation, so that all its responses describe the same chain. */
final class Daemon {
    // Within the limits of a restricted RPC port
    private static final int TRANSACTIONS_PER_CALL = 100;
    private static final int KEY_IMAGES_PER_CALL = 1_000;

    private static final List<String> REJECTION_FLAGS = List.of(
            "fee_too_low", "invalid_input", "invalid_output", "low_mixin", "overspend", "too_big", "too_few_outputs");

    private final MoneroRpc rpc;
    private final int tip;

    /** Where an output is spent. */
    enum Spent {
        IN_CHAIN,
        IN_MEMPOOL
    }

    /**
     * A transaction that the daemon has.
     *
     * @param blob without its signatures if the daemon has pruned them
     * @param height of its block; -1 in the mempool
     * @param receivedMillis when it entered the mempool; 0 if it is mined or the daemon does not report it
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Transaction(Hash256 txid, byte[] blob, int height, long receivedMillis) {
        boolean isMined() {
            return height >= 0;
        }

        List<Hash256> keyImages() {
            return TransactionBlob.keyImages(blob);
        }
    }

    Daemon(MoneroRpc rpc, int tip) {
        this.rpc = rpc;
        this.tip = tip;
    }

    String name() {
        return rpc.name();
    }

    /** Returns the height of the daemon's chain when it was selected. */
    int tip() {
        return tip;
    }

    Optional<Transaction> transaction(Hash256 txid) {
        return transactions(List.of(txid), false).stream().findFirst();
    }

    /** Searches the candidates in order for transactions that spend any of these key images, until all are found. */
    List<Transaction> spenders(Collection<Hash256> keyImages, List<Hash256> candidates) {
        List<Hash256> remaining = new ArrayList<>(keyImages);
        List<Transaction> found = new ArrayList<>();
        for (List<Hash256> batch : partition(candidates, TRANSACTIONS_PER_CALL)) {
            if (remaining.isEmpty()) {
                break;
            }
            for (Transaction transaction : transactions(batch, true)) {
                if (remaining.removeAll(transaction.keyImages())) {
                    found.add(transaction);
                }
            }
        }
        return found;
    }

    private List<Transaction> transactions(List<Hash256> txids, boolean pruned) {
        List<Transaction> found = new ArrayList<>();
        for (JsonNode entry : post("get_transactions", Map.of("txs_hashes", toHexStrings(txids), "prune", pruned))
                .path("txs")) {
            String unprunedHex = entry.path("as_hex").asText();
            String hex = unprunedHex.isEmpty() ? entry.required("pruned_as_hex").asText() : unprunedHex;
            int height = entry.required("in_pool").asBoolean()
                    ? -1
                    : entry.required("block_height").asInt();
            Hash256 txid = Hash256.ofDisplay(entry.required("tx_hash").asText());
            long received =
                    TimeUnit.SECONDS.toMillis(entry.path("received_timestamp").asLong());
            found.add(new Transaction(txid, HexFormat.of().parseHex(hex), height, received));
        }
        return found;
    }

    List<Hash256> mempool() {
        List<Hash256> txids = new ArrayList<>();
        post("get_transaction_pool_hashes", Map.of())
                .path("tx_hashes")
                .forEach(txid -> txids.add(Hash256.ofDisplay(txid.asText())));
        return txids;
    }

    /** Returns those of the key images that are spent. */
    Map<Hash256, Spent> spent(List<Hash256> keyImages) {
        Map<Hash256, Spent> spent = new HashMap<>();
        for (List<Hash256> batch : partition(keyImages, KEY_IMAGES_PER_CALL)) {
            JsonNode statuses = post("is_key_image_spent", Map.of("key_images", toHexStrings(batch)))
                    .required("spent_status");
            for (int i = 0; i < batch.size(); i++) {
                int status = statuses.required(i).asInt();
                if (status != 0) {
                    spent.put(batch.get(i), status == 1 ? Spent.IN_CHAIN : Spent.IN_MEMPOOL);
                }
            }
        }
        return spent;
    }

    Hash256 blockAt(int height) {
        return Hash256.ofDisplay(rpc.call("get_block_header_by_height", Map.of("height", height))
                .requiredAt("/block_header/hash")
                .asText());
    }

    BlockPosition find(Hash256 block) {
        return BlockLookup.find(rpc, block);
    }

    BlockPosition find(Hash256 block, int height) {
        return BlockLookup.find(rpc, block, height);
    }

    /** Returns the fee per byte of each wallet priority, lowest first. */
    List<Long> feeLevels() {
        List<Long> levels = new ArrayList<>();
        rpc.call("get_fee_estimate", Map.of()).required("fees").forEach(fee -> levels.add(fee.asLong()));
        return levels;
    }

    BroadcastResult send(byte[] blob) {
        JsonNode response = rpc.post(
                "send_raw_transaction", Map.of("tx_as_hex", HexFormat.of().formatHex(blob), "do_sanity_checks", false));
        if (!response.path("status").asText().equals("Failed")) {
            requireOk(response, "send_raw_transaction");
            return BroadcastResult.ACCEPTED;
        }
        if (response.path("double_spend").asBoolean()) {
            return new BroadcastResult(Outcome.CONFLICT, "double_spend");
        }
        List<String> flags = REJECTION_FLAGS.stream()
                .filter(flag -> response.path(flag).asBoolean())
                .toList();
        return new BroadcastResult(Outcome.REJECTED, flags.isEmpty() ? "no reason given" : String.join(", ", flags));
    }

    private JsonNode post(String endpoint, Map<String, ?> request) {
        JsonNode response = rpc.post(endpoint, request);
        requireOk(response, endpoint);
        return response;
    }

    private void requireOk(JsonNode response, String endpoint) {
        if (!response.path("status").asText().equals("OK")) {
            throw new NodeException(name() + " could not serve " + endpoint, "Wait until it has synchronized", null);
        }
    }

    private static List<String> toHexStrings(List<Hash256> hashes) {
        return hashes.stream().map(Hash256::toString).toList();
    }

    private static List<List<Hash256>> partition(List<Hash256> all, int size) {
        List<List<Hash256>> batches = new ArrayList<>();
        for (int from = 0; from < all.size(); from += size) {
            batches.add(all.subList(from, Math.min(all.size(), from + size)));
        }
        return batches;
    }
}
