package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.RecentMap;
import io.otedama.internal.Streams;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the wallet's outgoing transactions, whether the pool or somebody else made them. Not thread-safe. */
final class SendHistory {
    static final int PAGE_SIZE = 5_000;

    private static final String SEND = "send";

    /** Stops at a million entries, because the daemon rebuilds all newer entries for each page. */
    private static final int MAX_PAGES = 200;

    /** How many unlisted transfers in a row are followed back. Only the comparison of the totals covers the earlier ones. */
    private static final int MAX_ANCESTORS = 100;

    private final WalletRpc rpc;
    private final Network network;

    /** Heights by block hash, for daemons whose history omits them. Saves thousands of calls on each read. */
    private final Map<Hash256, Integer> heights = RecentMap.byUse(2 * PAGE_SIZE);

    /** The abandoned sends found by the last read of the history. */
    private final Set<Hash256> abandoned = new HashSet<>();

    /** Caches the abandoned transactions, which every payment needs. */
    private final Map<Hash256, Optional<WalletTransaction>> transactions = new HashMap<>();

    /** The transactions of the wallet's UTXOs that are known to be in its history. */
    private final Set<Hash256> listedParents = new HashSet<>();

    SendHistory(WalletRpc rpc, Network network) {
        this.rpc = rpc;
        this.network = network;
    }

    /** Looks up a wallet transaction. One that cannot be decoded is returned without its bytes, inputs and outputs. */
    Optional<WalletTransaction> find(Hash256 txid) {
        return rpc.find(txid).map(walletTx -> {
            String hex = walletTx.path("hex").asText();
            // The daemon decodes it, because our parser lacks MWEB
            return WalletRpc.emptyOnError(RpcException.DECODE_FAILED, () -> rpc.call("decoderawtransaction", hex))
                    .flatMap(decoded -> WalletRpc.tryDecode(() -> transaction(txid, walletTx, decoded)))
                    .orElseGet(() -> new WalletTransaction(
                            txid,
                            new byte[0],
                            List.of(),
                            List.of(),
                            WalletRpc.tryDecode(() -> feePaid(walletTx)).orElse(0L)));
        });
    }

    List<Hash256> conflicts(Hash256 txid) {
        List<Hash256> others = new ArrayList<>();
        rpc.find(txid)
                .ifPresent(walletTx -> walletTx.path("walletconflicts")
                        .forEach(other -> others.add(rpc.hash("gettransaction", other))));
        return others;
    }

    private WalletTransaction transaction(Hash256 txid, JsonNode walletTx, JsonNode decoded) {
        List<TxOutPoint> inputs = rpc.outPoints("decoderawtransaction", decoded.path("vin"));
        List<PaymentOutput> outputs = new ArrayList<>();
        decoded.path("vout").forEach(output -> {
            JsonNode script = output.path("scriptPubKey").path("hex");
            long amount = output.path("value").isNumber() ? rpc.units("decoderawtransaction", output.path("value")) : 0;
            if (amount > 0 && !script.asText().isEmpty()) {
                outputs.add(new PaymentOutput(rpc.bytes("decoderawtransaction", script), amount));
            }
        });
        return new WalletTransaction(
                txid, rpc.bytes("gettransaction", walletTx.path("hex")), inputs, outputs, feePaid(walletTx));
    }

    private long feePaid(JsonNode walletTx) {
        return Math.max(0, -outputsLessOwnInputs(walletTx));
    }

    long fundedByOthers(Hash256 txid) {
        return Math.max(
                0,
                rpc.find(txid)
                        .flatMap(walletTx -> WalletRpc.tryDecode(() -> outputsLessOwnInputs(walletTx)))
                        .orElse(0L));
    }

    /** The daemon calls this the fee. It is negative unless another wallet has added inputs. */
    private long outputsLessOwnInputs(JsonNode walletTx) {
        JsonNode fee = walletTx.path("fee");
        return fee.isNumber() ? rpc.units("gettransaction", fee) : 0;
    }

    /**
     * Returns whether the pool made a transaction, judging by its format, because the wallet cannot attach a note to a
     * raw transaction. A replacement from the wallet's {@code bumpfee} counts as its original.
     */
    Origin origin(Hash256 txid) {
        return rpc.find(txid).map(this::origin).orElse(Origin.UNKNOWN);
    }

    private Origin origin(JsonNode walletTx) {
        if (walletTx.hasNonNull("replaces_txid")) {
            return origin(rpc.hash("gettransaction", walletTx.path("replaces_txid")));
        }
        return WalletRpc.tryDecode(() -> rpc.bytes("gettransaction", walletTx.path("hex")))
                .map(raw -> PaymentTransaction.hasPoolFormat(raw) ? Origin.POOL : Origin.OTHER)
                .orElse(Origin.UNKNOWN);
    }

    /**
     * Returns the sends since a time, oldest first.
     *
     * @throws WalletException also if the history is too long to read
     */
    List<WalletSend> sentSince(long epochMillis) {
        return read(entry -> millis(entry) < epochMillis).stream()
                .filter(send -> send.epochMillis() >= epochMillis)
                .toList();
    }

    /**
     * Reads back to the page that has a known, deeply confirmed transaction. This follows the wallet's own order and
     * depends on no clock.
     */
    List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return read(entry -> entry.path("confirmations").asInt(0) >= WalletRpc.SETTLED_DEPTH
                && WalletRpc.tryDecode(() -> txid(entry)).filter(isKnown).isPresent());
    }

    /**
     * Reads the sends page by page and returns them oldest first.
     *
     * @param isLast matches an entry whose page is the last one that must be read
     */
    private List<WalletSend> read(Predicate<JsonNode> isLast) {
        Map<Hash256, SendBuilder> sends = new LinkedHashMap<>();
        abandoned.clear();
        int page = 0;
        while (readPage(page, sends, isLast)) {
            if (++page == MAX_PAGES) {
                throw new WalletException(
                        Reason.REFUSED,
                        "the wallet at " + rpc.name() + " has more than " + PAGE_SIZE * MAX_PAGES
                                + " outputs since the pool's last known payment, too many to check for unrecorded payments;"
                                + " move its coins to a dedicated wallet, as docs/runbooks/upgrade.md#change-the-node-or-the-wallet"
                                + " describes");
            }
        }
        List<WalletSend> all = new ArrayList<>();
        sends.forEach((txid, send) -> all.add(send.toSend(txid)));
        Collections.reverse(all);
        return all;
    }

    /** Returns whether older pages must be read too. */
    private boolean readPage(int page, Map<Hash256, SendBuilder> sends, Predicate<JsonNode> isLast) {
        JsonNode entries = rpc.history(PAGE_SIZE, page * PAGE_SIZE);
        boolean isLastPage = entries.size() < PAGE_SIZE;
        for (int i = entries.size() - 1; i >= 0; i--) {
            add(sends, entries.get(i));
            isLastPage = isLastPage || isLast.test(entries.get(i));
        }
        return !isLastPage;
    }

    /** An outgoing wallet transaction that is being assembled from the entries of the wallet's history. */
    private static final class SendBuilder {
        private final long millis;
        private final int height;

        /**
         * Keyed by output index to remove duplicates: the history is read in pages, and an entry appears twice if a new
         * transaction shifts them. Litecoin reports no index for MWEB peg-outs, so those get negative keys.
         */
        private final Map<Long, PaymentOutput> outputs = new TreeMap<>();

        /** Whether one of its entries could not be decoded. */
        private boolean payeesUnknown;

        SendBuilder(long millis, int height) {
            this.millis = millis;
            this.height = height;
        }

        WalletSend toSend(Hash256 txid) {
            return new WalletSend(txid, millis, List.copyOf(outputs.values()), height, payeesUnknown);
        }
    }

    private void add(Map<Hash256, SendBuilder> sends, JsonNode entry) {
        if (isSend(entry)
                && entry.path("abandoned").asBoolean(false)
                && entry.path("confirmations").asInt(0) == 0) {
            abandoned.add(txid(entry));
        }
        boolean isActiveSend = isSend(entry)
                && entry.path("confirmations").asInt(0) >= 0 // negative: a conflicting transaction was mined
                && !entry.path("abandoned").asBoolean(false)
                && !isReplaced(entry);
        if (!isActiveSend) {
            return;
        }
        SendBuilder send = sends.computeIfAbsent(txid(entry), txid -> new SendBuilder(millis(entry), height(entry)));
        send.payeesUnknown |= amount(entry).isEmpty();
        output(entry)
                .ifPresent(output -> send.outputs.put(entry.path("vout").asLong(-1 - send.outputs.size()), output));
    }

    /**
     * Returns whether the entry was replaced. The wallet keeps the {@code bumpfee} marker even if the original returns
     * to the mempool or confirms.
     */
    private boolean isReplaced(JsonNode entry) {
        return entry.has("replaced_by_txid")
                && entry.path("confirmations").asInt(0) == 0
                && !rpc.isInMempool(txid(entry));
    }

    /**
     * Returns the entry's output; empty for an MWEB output or a script without an address, neither of which can be a
     * miner's account.
     */
    private Optional<PaymentOutput> output(JsonNode entry) {
        long amount = amount(entry).orElse(0L);
        return Address.tryParse(entry.path("address").asText(), network)
                .filter(payee -> amount > 0)
                .map(payee -> new PaymentOutput(payee.script(), amount));
    }

    private Optional<Long> amount(JsonNode entry) {
        return WalletRpc.tryDecode(() -> Math.abs(rpc.units("listtransactions", entry.path("amount"))));
    }

    /** Returns the outputs of one transaction that leave the wallet. Takes one call, however long the history is. */
    List<PaymentOutput> sentBy(Hash256 txid) {
        return rpc.find(txid).stream()
                .flatMap(walletTx -> Streams.of(walletTx.path("details")))
                .filter(SendHistory::isSend)
                .flatMap(entry -> output(entry).stream())
                .toList();
    }

    /** Returns what a transaction has paid to bare scripts, and to the MWEB addresses of others. */
    long sentWithoutAddress(Hash256 txid) {
        return rpc.find(txid).stream()
                .flatMap(walletTx -> Streams.of(walletTx.path("details")))
                .filter(entry -> isSend(entry) && output(entry).isEmpty())
                .filter(entry -> entry.path("address").asText().isEmpty()
                        || !rpc.isMine(entry.path("address").asText()).orElse(false))
                .mapToLong(entry -> amount(entry).orElse(0L))
                .sum();
    }

    /** The history has no entries for change, so a transaction that pays nothing else is found through its UTXOs. */
    List<WalletSend> unlistedTransfers() {
        List<Hash256> parents = Streams.of(rpc.allUnspent())
                .filter(coin -> !coin.has("label") && !coin.has("account")) // Only a receiving address has these.
                .flatMap(coin -> WalletRpc.tryDecode(() -> txid(coin)).stream())
                .distinct()
                .toList();
        listedParents.retainAll(Set.copyOf(parents));
        List<WalletSend> transfers = new ArrayList<>();
        for (Hash256 txid : parents) {
            if (!listedParents.contains(txid)) {
                findUnlisted(txid).ifPresentOrElse(transfers::add, () -> listedParents.add(txid));
            }
        }
        return transfers;
    }

    /** Returns the most distant ones first. Takes a call for each transaction that they or this one spend. */
    List<WalletSend> unlistedAncestors(Hash256 txid) {
        Set<Hash256> visited = new HashSet<>();
        List<WalletSend> ancestors = new ArrayList<>(unlistedParents(txid, visited));
        for (int i = 0; i < Math.min(ancestors.size(), MAX_ANCESTORS); i++) {
            ancestors.addAll(unlistedParents(ancestors.get(i).txid(), visited));
        }
        Collections.reverse(ancestors);
        return ancestors;
    }

    private List<WalletSend> unlistedParents(Hash256 txid, Set<Hash256> visited) {
        return find(txid).stream()
                .flatMap(transaction -> transaction.inputs().stream())
                .map(TxOutPoint::txid)
                .filter(visited::add)
                .flatMap(parent -> findUnlisted(parent).stream())
                .toList();
    }

    private Optional<WalletSend> findUnlisted(Hash256 txid) {
        return rpc.find(txid)
                .filter(walletTx -> walletTx.has("fee")
                        && Streams.of(walletTx.path("details")).noneMatch(SendHistory::isSend))
                .map(walletTx -> new WalletSend(txid, millis(walletTx), List.of(), height(walletTx)));
    }

    /** Returns the abandoned sends that the last {@code sentSince} found. */
    List<WalletTransaction> abandoned() {
        transactions.keySet().retainAll(abandoned);
        return abandoned.stream()
                .flatMap(txid -> transactions.computeIfAbsent(txid, this::find).stream())
                .toList();
    }

    /**
     * Returns one input of each {@link #abandoned} send. A transaction that spends these inputs conflicts with all of
     * those sends.
     */
    Set<TxOutPoint> abandonedInputs() {
        return abandoned().stream()
                .flatMap(transaction -> transaction.inputs().stream().limit(1))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean isSend(JsonNode entry) {
        return entry.path("category").asText().equals(SEND);
    }

    /** Returns whether the wallet does not know a transaction that spends one of its own UTXOs. */
    boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return rpc.find(txid).isEmpty() && inputs.stream().anyMatch(this::wasReceived);
    }

    /**
     * Returns whether an output went to this wallet or belongs to a transaction that it sent, since a wallet that lacks
     * the key of its own change reports that change as a send. A false positive only causes a hold, which the operator
     * can lift.
     */
    private boolean wasReceived(TxOutPoint coin) {
        return rpc.find(coin.txid())
                .filter(parent -> parent.has("fee")
                        || Streams.of(parent.path("details"))
                                .anyMatch(entry -> entry.path("vout").asInt(-1) == coin.index()))
                .isPresent();
    }

    private int height(JsonNode entry) {
        if (entry.path("confirmations").asInt(0) == 0) {
            return WalletSend.WAITS;
        }
        return entry.has("blockheight")
                ? entry.path("blockheight").asInt()
                : WalletRpc.tryDecode(() -> rpc.hash("listtransactions", entry.path("blockhash")))
                        .map(block -> heights.computeIfAbsent(block, rpc::height))
                        .orElse(WalletSend.UNTOLD);
    }

    private Hash256 txid(JsonNode entry) {
        return rpc.hash("listtransactions", entry.path("txid"));
    }

    /**
     * Litecoin Core and older versions of Bitcoin Core see no conflict in a transaction that spends an orphaned block's
     * reward. They keep it pending, and its other inputs spent, until it is abandoned.
     */
    void abandon(Hash256 txid) {
        boolean isUnconfirmed = rpc.find(txid)
                .filter(walletTx -> walletTx.path("confirmations").asInt(0) == 0)
                .isPresent();
        if (isUnconfirmed && !isAbandoned(txid)) {
            var unused = WalletRpc.emptyOnError(
                    RpcException.UNKNOWN_METHOD, () -> rpc.call("abandontransaction", txid.toString()));
        }
    }

    /** Returns whether {@code abandontransaction} was called for the transaction and it has not reappeared since. */
    boolean isAbandoned(Hash256 txid) {
        return rpc.find(txid)
                .filter(walletTx -> Streams.of(walletTx.path("details"))
                        .anyMatch(entry -> entry.path("abandoned").asBoolean(false)))
                .isPresent();
    }

    private static long millis(JsonNode entry) {
        return TimeUnit.SECONDS.toMillis(
                entry.path("time").asLong(entry.path("blocktime").asLong()));
    }

    /** Returns whether the wallet knows the transactions that created all of these UTXOs. */
    boolean owns(List<TxOutPoint> coins) {
        return coins.stream()
                .map(TxOutPoint::txid)
                .distinct()
                .allMatch(txid -> rpc.find(txid).isPresent());
    }
}
