package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.spi.WalletReceipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Verifies the payments out of Litecoin's MWEB (peg-outs) in one reading of the history. Not thread-safe.
 *
 * <p>The coins of a peg-out are an output of its block's last transaction, the HogEx. The wallet also lists the peg-out
 * under every MWEB transaction that it has seen with it, and a stranger can make several. The ledger knows a peg-out by
 * that txid, so each output of a HogEx backs one such entry, and is no receipt itself.
 */
final class PegOuts {
    private final Map<Claim, WalletReceipt> claims = new HashMap<>();
    private final Map<Payment, Integer> outputs = new HashMap<>();

    private record Payment(Hash256 block, String address, long amount) {
        static Payment of(WalletReceipt receipt) {
            return new Payment(receipt.block(), receipt.address(), receipt.amount());
        }
    }

    private record Claim(Hash256 txid, Payment payment) {}

    static boolean isClaim(JsonNode entry) {
        return entry.has("mweb_out");
    }

    /** A HogEx matures like a coinbase, but is not {@code generated}. */
    static boolean isHogEx(JsonNode entry) {
        String category = entry.path("category").asText();
        return category.equals("hogex") || (category.equals("immature") && !entry.has("generated"));
    }

    /** Such entries have no index, so equal ones of a transaction count once: a shifted page may have repeated one. */
    void addClaim(WalletReceipt entry) {
        claims.putIfAbsent(new Claim(entry.txid(), Payment.of(entry)), entry);
    }

    void addOutput(WalletReceipt ofHogEx) {
        outputs.merge(Payment.of(ofHogEx), 1, Integer::sum);
    }

    /** Returns the claims that outputs back. The txid decides among rivals, so that every reading agrees. */
    List<WalletReceipt> verified() {
        Map<Payment, Integer> unclaimed = new HashMap<>(outputs);
        List<WalletReceipt> byTxid = claims.values().stream()
                .sorted(Comparator.comparing(claim -> claim.txid().toString()))
                .toList();
        List<WalletReceipt> verified = new ArrayList<>();
        for (WalletReceipt claim : byTxid) {
            if (unclaimed.merge(Payment.of(claim), -1, Integer::sum) >= 0) {
                verified.add(claim);
            }
        }
        return verified;
    }
}
