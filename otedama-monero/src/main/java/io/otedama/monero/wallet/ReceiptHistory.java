package io.otedama.monero.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.internal.Streams;
import io.otedama.monero.chain.BlockBlob;
import io.otedama.spi.WalletReceipt;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads the wallet's incoming transfers, which include its block rewards and never its own change. */
final class ReceiptHistory {
    /** The tag of the field in a transaction's extra data that holds the bytes reserved for a pool. */
    private static final byte EXTRA_NONCE = 2;

    private ReceiptHistory() {}

    /** See {@link io.otedama.spi.Wallet#receipts}. */
    static List<WalletReceipt> read(WalletRpc wallet, Daemon daemon, Set<String> addresses, int depth) {
        return readMatching(
                wallet,
                daemon,
                entry -> addresses.contains(entry.path("address").asText()),
                depth);
    }

    /** See {@link io.otedama.spi.Wallet#rewards}. */
    static List<WalletReceipt> rewards(WalletRpc wallet, Daemon daemon, int depth) {
        return readMatching(wallet, daemon, ReceiptHistory::isReward, depth);
    }

    private static boolean isReward(JsonNode entry) {
        return entry.path("type").asText().equals("block");
    }

    private static List<WalletReceipt> readMatching(
            WalletRpc wallet, Daemon daemon, Predicate<JsonNode> isWanted, int depth) {
        wallet.refresh();
        int tip = Math.min(wallet.height(), daemon.tip());
        Map<String, ?> filter =
                Map.of("in", true, "filter_by_height", true, "min_height", Math.max(0, tip - depth), "max_height", tip);
        return Streams.of(wallet.call("get_transfers", filter).path("in"))
                .filter(isWanted)
                .map(entry -> receipt(entry, daemon, tip))
                .toList();
    }

    private static WalletReceipt receipt(JsonNode entry, Daemon daemon, int tip) {
        int height = entry.required("height").asInt();
        return new WalletReceipt(
                Hash256.ofDisplay(entry.required("txid").asText()),
                entry.required("address").asText(),
                entry.required("amount").asLong(),
                daemon.blockAt(height),
                height,
                TimeUnit.SECONDS.toMillis(entry.required("timestamp").asLong()),
                isReward(entry),
                tip - height + 1);
    }

    /**
     * Returns the bytes that the daemon reserved for the pool in a miner transaction; empty if it has none. They end the
     * extra data, after their tag and length, and only the empty signature's type byte follows.
     */
    static byte[] reservedBytes(byte[] minerTransaction) {
        int end = minerTransaction.length - 1;
        int start = end - BlockBlob.RESERVED_BYTES;
        boolean isReserved = start >= 2
                && minerTransaction[start - 2] == EXTRA_NONCE
                && minerTransaction[start - 1] == BlockBlob.RESERVED_BYTES;
        return isReserved ? Arrays.copyOfRange(minerTransaction, start, end) : new byte[0];
    }
}
