package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.RecentMap;
import io.otedama.node.wallet.PhantomOutputs.Proof;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletReceipt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads what others have paid to some of the wallet's addresses. Not thread-safe. */
final class ReceiptHistory {
    private static final String METHOD = "listtransactions";
    private static final Set<String> COINBASE = Set.of("generate", "immature");

    private final WalletRpc rpc;
    private final Network network;
    private final Map<Hash256, Boolean> sentByWallet = RecentMap.byUse(2 * SendHistory.PAGE_SIZE);
    private final Map<Hash256, Integer> heights = RecentMap.byUse(2 * SendHistory.PAGE_SIZE);
    private List<WalletReceipt> unverified = List.of();

    private record Key(Hash256 txid, String address) {}

    ReceiptHistory(WalletRpc rpc, Network network) {
        this.rpc = rpc;
        this.network = network;
    }

    /** See {@link io.otedama.spi.Wallet#receipts}. */
    List<WalletReceipt> read(Set<String> addresses, int depth) {
        Map<TxOutPoint, WalletReceipt> unproven = new LinkedHashMap<>();
        List<WalletReceipt> receipts =
                readMatching(entry -> addresses.contains(payee(entry)) && isProven(entry, unproven), depth);
        if (!unproven.isEmpty()) { // One that the wallet has not spent is a phantom, or the chain would have it.
            rpc.outPoints("listunspent", rpc.allUnspent()).forEach(unproven::remove);
        }
        unverified = byTransaction(List.copyOf(unproven.values())).stream()
                .filter(receipt -> receipt.amount() > 0 && isFromOthers(receipt))
                .toList();
        return receipts;
    }

    private boolean isProven(JsonNode entry, Map<TxOutPoint, WalletReceipt> unproven) {
        Proof proof = rpc.prove(entry);
        if (proof == Proof.NONE) {
            unproven.put(rpc.outPoint(METHOD, entry), output(entry, payee(entry)));
        }
        return proof == Proof.REAL;
    }

    /** See {@link io.otedama.spi.Wallet#unverifiedReceipts}. */
    List<WalletReceipt> unverified() {
        return unverified;
    }

    /** See {@link io.otedama.spi.Wallet#rewards}. */
    List<WalletReceipt> rewards(int depth) {
        return readMatching(entry -> isCoinbase(entry) && !payee(entry).isEmpty(), depth);
    }

    private boolean isCoinbase(JsonNode entry) {
        return COINBASE.contains(entry.path("category").asText()) && !isHogEx(entry);
    }

    private boolean isHogEx(JsonNode entry) {
        return network.rules().templateRules().contains("mweb") && PegOuts.isHogEx(entry);
    }

    private List<WalletReceipt> readMatching(Predicate<JsonNode> isWanted, int depth) {
        List<WalletReceipt> outputs = new ArrayList<>();
        PegOuts pegOuts = new PegOuts();
        Set<TxOutPoint> seen = new HashSet<>(); // an entry appears twice if a new transaction shifts the pages
        for (int skip = 0; ; skip += SendHistory.PAGE_SIZE) {
            JsonNode page = rpc.history(SendHistory.PAGE_SIZE, skip);
            for (JsonNode entry : page) {
                if (!isWanted.test(entry)) {
                    continue;
                }
                WalletReceipt output = output(entry, payee(entry));
                if (PegOuts.isClaim(entry)) {
                    pegOuts.addClaim(output);
                } else if (seen.add(rpc.outPoint(METHOD, entry))) {
                    if (isHogEx(entry)) {
                        pegOuts.addOutput(output);
                    } else {
                        outputs.add(output);
                    }
                }
            }
            boolean isComplete = page.size() < SendHistory.PAGE_SIZE;
            JsonNode oldest = page.path(0);
            if (isComplete || oldest.path("confirmations").asInt(0) > depth) {
                // The page may end in the middle of its oldest transaction's outputs.
                String partialTxid = isComplete ? "" : oldest.path("txid").asText();
                outputs.addAll(pegOuts.verified());
                return byTransaction(outputs).stream()
                        .filter(receipt -> !receipt.txid().toString().equals(partialTxid))
                        .filter(receipt -> receipt.amount() > 0 && isFromOthers(receipt))
                        .toList();
            }
        }
    }

    private static Collection<WalletReceipt> byTransaction(List<WalletReceipt> outputs) {
        Map<Key, WalletReceipt> receipts = new LinkedHashMap<>();
        outputs.forEach(
                output -> receipts.merge(new Key(output.txid(), output.address()), output, ReceiptHistory::sum));
        return receipts.values();
    }

    /** Returns the input script of a coinbase; empty if the wallet does not have that transaction. */
    byte[] coinbaseScript(Hash256 txid) {
        return rpc.find(txid)
                .map(transaction -> RawTransaction.parse(rpc.bytes("gettransaction", transaction.path("hex")), 0)
                        .firstInputScript())
                .orElse(new byte[0]);
    }

    /** Returns the canonical address of a confirmed incoming output, and an empty string for any other entry. */
    private String payee(JsonNode entry) {
        boolean isIncoming = entry.path("category").asText().equals("receive") || isCoinbase(entry) || isHogEx(entry);
        if (entry.path("confirmations").asInt(0) < 1 || !isIncoming) {
            return "";
        }
        return Address.tryParse(entry.path("address").asText(), network)
                .map(Address::canonical)
                .orElse("");
    }

    private WalletReceipt output(JsonNode entry, String address) {
        Hash256 block = rpc.hash(METHOD, entry.path("blockhash"));
        if (!entry.path("blocktime").isIntegralNumber()) {
            throw rpc.invalidResponse(METHOD, "a confirmed transaction that has no blocktime");
        }
        return new WalletReceipt(
                rpc.hash(METHOD, entry.path("txid")),
                address,
                rpc.units(METHOD, entry.path("amount")),
                block,
                entry.has("blockheight")
                        ? entry.path("blockheight").asInt()
                        : heights.computeIfAbsent(block, rpc::height),
                TimeUnit.SECONDS.toMillis(entry.path("blocktime").asLong()),
                isCoinbase(entry),
                entry.path("confirmations").asInt());
    }

    private static WalletReceipt sum(WalletReceipt a, WalletReceipt b) {
        return new WalletReceipt(
                a.txid(),
                a.address(),
                Math.addExact(a.amount(), b.amount()),
                a.block(),
                a.height(),
                a.blockMillis(),
                a.coinbase(),
                a.confirmations());
    }

    /**
     * Returns whether the receipt came from outside the wallet. The daemon reports a fee only for a transaction that
     * spends the wallet's own UTXOs.
     */
    private boolean isFromOthers(WalletReceipt receipt) {
        return receipt.coinbase()
                || !sentByWallet.computeIfAbsent(
                        receipt.txid(),
                        txid -> rpc.call("gettransaction", txid.toString()).has("fee"));
    }
}
