package io.otedama.monero.wallet;

import static io.otedama.monero.wallet.WalletRpc.txid;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.AddressFormat;
import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.monero.wallet.Daemon.Spent;
import io.otedama.monero.wallet.Daemon.Transaction;
import io.otedama.monero.wallet.SignedPayment.Destination;
import io.otedama.monero.wallet.WalletRpc.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.WalletSend;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Lists every transaction that has spent the wallet's outputs, in any account, because each may have paid miners. It supplements the wallet's own history with the mempool
 * transactions that the wallet misses, and with the payees that it has lost.
 */
final class SendHistory {
    /** A known transaction with this many confirmations ends the search. */
    private static final int SETTLED_DEPTH = 60;

    /** The first range of blocks that is read, about three days. Each further one is twice as long. */
    private static final int FIRST_RANGE = 2_048;

    private static final int MAX_ATTEMPTS = 3;

    private final WalletRpc wallet;
    private final AddressFormat addresses;

    SendHistory(WalletRpc wallet, AddressFormat addresses) {
        this.wallet = wallet;
        this.addresses = addresses;
    }

    /** Returns the sends, oldest first, at least back to the newest settled one that the caller knows. */
    List<WalletSend> since(Daemon daemon, Predicate<Hash256> isKnown) {
        // In this order, a transaction that is mined in the meantime appears twice instead of not at all.
        List<Transaction> missedSpends = findMissedSpends(daemon);
        // Asking for "pool" makes the wallet list the whole mempool. Its incremental refresh never notices
        // that a transfer has left it, and would keep that one pending.
        List<JsonNode> pending = entries("pending", Map.of("pending", true, "pool", true));
        Map<Hash256, WalletSend> sends = new LinkedHashMap<>();
        List<JsonNode> mined = minedSince(isKnown);
        for (int i = mined.size() - 1; i >= 0; i--) {
            sends.put(txid(mined.get(i)), toSend(mined.get(i)));
        }
        pending.forEach(entry -> sends.computeIfAbsent(txid(entry), txid -> toSend(entry)));
        missedSpends.forEach(transaction -> sends.computeIfAbsent(transaction.txid(), txid -> toSend(transaction)));
        return List.copyOf(sends.values());
    }

    /**
     * Finds the transactions in the mempool that spend outputs which the wallet considers unspent.
     *
     * @throws WalletException if such an output is spent in the chain, so that the history is incomplete
     */
    private List<Transaction> findMissedSpends(Daemon daemon) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            wallet.refresh();
            Map<Hash256, Spent> spent = daemon.spent(
                    wallet.unspentInAllAccounts().stream().map(Output::keyImage).toList());
            if (spent.isEmpty()) {
                return List.of();
            }
            if (!spent.containsValue(Spent.IN_CHAIN)) {
                List<Transaction> spenders = daemon.spenders(spent.keySet(), daemon.mempool());
                spenders.forEach(spender -> spender.keyImages().forEach(spent::remove));
                if (spent.isEmpty()) {
                    return spenders;
                }
            }
        }
        throw new WalletException(
                Reason.NOT_ASKED,
                "the wallet has not yet seen a transaction that spends its outputs. If this persists, check that its"
                        + " daemon is synchronized, then call its rescan_spent");
    }

    /** Returns the entries of mined sends, newest first. */
    private List<JsonNode> minedSince(Predicate<Hash256> isKnown) {
        List<JsonNode> found = new ArrayList<>();
        int tip = wallet.height();
        long maxHeight = Integer.MAX_VALUE;
        for (long range = FIRST_RANGE; maxHeight > 0; range *= 2) {
            long minHeight = Math.max(0, Math.min(maxHeight, tip) - range);
            List<JsonNode> batch = entries(
                    "out",
                    Map.of("out", true, "filter_by_height", true, "min_height", minHeight, "max_height", maxHeight));
            batch.sort(Comparator.comparingInt(SendHistory::height).reversed());
            int knownHeight = 0;
            for (JsonNode entry : batch) {
                if (height(entry) < knownHeight) {
                    break;
                }
                found.add(entry);
                if (tip - height(entry) >= SETTLED_DEPTH && isKnown.test(txid(entry))) {
                    knownHeight = height(entry);
                }
            }
            maxHeight = knownHeight > 0 ? 0 : minHeight;
        }
        return found;
    }

    /** Returns the ids of the wallet's mined sends, newest first. */
    List<Hash256> minedIds() {
        return minedSince(txid -> false).stream().map(WalletRpc::txid).toList();
    }

    private List<JsonNode> entries(String kind, Map<String, ?> filter) {
        Map<String, Object> request = new HashMap<>(filter);
        request.put("all_accounts", true);
        List<JsonNode> entries = new ArrayList<>();
        wallet.call("get_transfers", request).path(kind).forEach(entries::add);
        return entries;
    }

    private WalletSend toSend(JsonNode entry) {
        List<PaymentOutput> payees = payees(entry);
        boolean paysOthers = entry.required("amount").asLong() > 0;
        long millis = TimeUnit.SECONDS.toMillis(entry.required("timestamp").asLong());
        return new WalletSend(txid(entry), millis, payees, height(entry), payees.isEmpty() && paysOthers);
    }

    private WalletSend toSend(Transaction transaction) {
        Hash256 txid = transaction.txid();
        Optional<SignedPayment> signed = SignedPayment.read(wallet, txid);
        List<PaymentOutput> payees = signed.map(this::payees).orElse(List.of());
        long millis = signed.map(SignedPayment::epochMillis).orElse(transaction.receivedMillis());
        return new WalletSend(txid, millis, payees, WalletSend.WAITS, payees.isEmpty());
    }

    /** Returns the payees of a wallet entry; empty if neither the wallet nor the pool has a usable record of them. */
    List<PaymentOutput> payees(JsonNode entry) {
        List<Destination> destinations = new ArrayList<>();
        for (JsonNode destination : entry.path("destinations")) {
            destinations.add(new Destination(
                    destination.path("address").asText(),
                    destination.required("amount").asLong()));
        }
        List<PaymentOutput> payees = decode(destinations);
        Optional<SignedPayment> signed = payees.isEmpty() ? SignedPayment.read(wallet, txid(entry)) : Optional.empty();
        return signed.map(this::payees).orElse(payees);
    }

    List<PaymentOutput> payees(SignedPayment signed) {
        return decode(signed.destinations());
    }

    /**
     * Decodes the destinations. The wallet keeps each as it was typed, which may be a payment URI or an OpenAlias name.
     * That could stand for any miner, so one such destination makes all payees unknown.
     */
    private List<PaymentOutput> decode(List<Destination> destinations) {
        try {
            return destinations.stream()
                    .filter(destination -> destination.amount() > 0)
                    .map(destination ->
                            new PaymentOutput(addresses.decode(destination.address()), destination.amount()))
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Returns the entry's block height, or 0 if it is not mined. */
    private static int height(JsonNode entry) {
        return entry.path("height").asInt();
    }
}
