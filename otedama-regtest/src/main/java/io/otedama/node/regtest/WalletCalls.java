package io.otedama.node.regtest;

import static io.otedama.node.regtest.rpc.RpcError.badParameterIf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The wallet RPC methods: wallet information and balance, output locks, and transaction history. Guarded by the chain's
 * lock.
 */
final class WalletCalls {
    private static final int ANY_CONFIRMATIONS = 9_999_999;
    private static final int WALLET_VERSION = 169_900;

    /** The number of blocks, from the tip down, that are scanned for wallet transactions. */
    private static final int MAX_BLOCKS = 2_000;

    private static final int DEFAULT_COUNT = 10;

    private final ChainState state;

    WalletCalls(ChainState state) {
        this.state = state;
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("getnewaddress", a -> state.wallet().newAddress());
        methods.put("getrawchangeaddress", a -> state.wallet().newAddress());
        methods.put("getbalance", a -> Json.coins(balance(a.integer(1, "minconf", 1))));
        methods.put("listunspent", this::listUnspent);
        methods.put("gettransaction", this::getTransaction);
        methods.put("listtransactions", this::listTransactions);
        methods.put("lockunspent", this::lockUnspent);
        methods.put(
                "listlockunspent",
                a -> state.wallet().locked().stream().map(OutPoint::toJson).toList());
        methods.put("getwalletinfo", a -> describe());
        methods.put("getbalances", a -> balances());
        methods.put("walletpassphrase", a -> {
            state.wallet().keys().unlock(a.text(0, "passphrase"), a.integer(1, "timeout"));
            return null;
        });
        methods.put("walletlock", a -> {
            state.wallet().keys().lock();
            return null;
        });
    }

    private long balance(int leastConfirmations) {
        return state.wallet().coins().stream()
                .filter(coin -> coin.confirmations() >= leastConfirmations)
                .mapToLong(coin -> coin.coin().value())
                .sum();
    }

    private List<ObjectNode> listUnspent(RpcArguments arguments) {
        int least = arguments.integer(0, "minconf", 1);
        int most = arguments.integer(1, "maxconf", ANY_CONFIRMATIONS);
        Set<String> addresses = new HashSet<>();
        arguments.at(2).forEach(address -> addresses.add(address.asText()));
        List<RegtestWallet.Spendable> coins = new ArrayList<>(state.wallet().unlocked());
        if (least == 0) {
            coins.addAll(state.wallet().pendingChange());
        }
        return coins.stream()
                .filter(coin -> coin.confirmations() >= least && coin.confirmations() <= most)
                .map(this::unspent)
                .filter(one -> addresses.isEmpty()
                        || addresses.contains(one.path("address").asText()))
                .toList();
    }

    private ObjectNode unspent(RegtestWallet.Spendable coin) {
        ObjectNode one = coin.outPoint().toJson();
        one.put("address", state.wallet().address(coin.coin().script()));
        one.put("scriptPubKey", Hex.encode(coin.coin().script()));
        one.put("amount", Json.coins(coin.coin().value()));
        one.put("confirmations", coin.confirmations());
        return one.put("spendable", true).put("solvable", true).put("safe", true);
    }

    private JsonNode getTransaction(RpcArguments arguments) {
        Hash256 txid = arguments.hash(0, "txid");
        FoundTransaction found = state.wallet().find(txid);
        long credit = found == null ? 0 : sum(state.wallet().received(found.transaction()));
        long debit = found == null ? 0 : sum(state.wallet().spent(found.transaction()));
        if (found == null || credit + debit == 0) {
            throw new RpcError(RpcError.UNKNOWN_KEY, "Invalid or non-wallet transaction id");
        }
        long fee = debit > 0 ? debit - found.transaction().outputValue() : 0; // Only the sender knows the fee.
        ObjectNode out = Json.object();
        out.put("amount", Json.coins(credit - debit + fee));
        if (debit > 0) {
            out.put("fee", Json.coins(-fee));
        }
        found.addPlace(out, state);
        out.put("txid", txid.toString());
        addConflicts(out, found);
        List<ObjectNode> details = new ArrayList<>();
        add(details, found);
        Collections.reverse(details);
        out.putArray("details").addAll(details);
        out.put("hex", Hex.encode(found.transaction().sharedBytes()));
        return out;
    }

    private static long sum(List<TxOutput> outputs) {
        return outputs.stream().mapToLong(TxOutput::value).sum();
    }

    /**
     * Adds the transactions that conflict with this one. Once a conflict is mined, the confirmations are the negative
     * of its depth.
     */
    private void addConflicts(ObjectNode out, FoundTransaction found) {
        ArrayNode conflicts = out.putArray("walletconflicts");
        for (FoundTransaction other : state.wallet().conflictsOf(found.transaction())) {
            conflicts.add(other.transaction().txid().toString());
            if (found.entry() == null && other.entry() != null) {
                int deepest = Math.min(out.path("confirmations").intValue(), -other.confirmations(state));
                out.put("confirmations", deepest);
            }
        }
    }

    static OutPoint outPoint(JsonNode one) {
        Hash256 txid = RpcArguments.hash(one.path("txid").asText(""), "txid");
        JsonNode index = one.path("vout");
        badParameterIf(
                !index.isIntegralNumber() || !index.canConvertToInt() || index.intValue() < 0,
                "Invalid parameter, missing vout key");
        return new OutPoint(txid, index.intValue());
    }

    // ---- transaction history

    private List<ObjectNode> listTransactions(RpcArguments arguments) {
        int count = arguments.integer(1, "count", DEFAULT_COUNT);
        int skip = arguments.integer(2, "skip", 0);
        badParameterIf(count < 0 || skip < 0, count < 0 ? "Negative count" : "Negative from");
        List<ObjectNode> newestFirst = collect((long) count + skip);
        List<ObjectNode> page =
                new ArrayList<>(newestFirst.stream().skip(skip).limit(count).toList());
        Collections.reverse(page);
        return page;
    }

    private List<ObjectNode> collect(long wanted) {
        List<ObjectNode> entries = new ArrayList<>();
        List<MempoolEntry> waiting = List.copyOf(state.mempool().entries());
        for (int i = waiting.size() - 1; i >= 0; i--) {
            add(entries, new FoundTransaction(waiting.get(i).transaction(), null, 0));
        }
        ChainEntry block = state.tip();
        for (int depth = 0; block != null && depth < MAX_BLOCKS && entries.size() < wanted; depth++) {
            List<RegtestTransaction> all = block.requireBlock().transactions();
            for (int i = all.size() - 1; i >= 0; i--) {
                add(entries, new FoundTransaction(all.get(i), block, i));
            }
            block = block.parent();
        }
        return entries;
    }

    /**
     * Adds a transaction's history entries, last output first: the outputs to others if the wallet sent it, otherwise
     * the outputs to the wallet.
     */
    private void add(List<ObjectNode> entries, FoundTransaction found) {
        RegtestTransaction transaction = found.transaction();
        boolean sent = !state.wallet().spent(transaction).isEmpty();
        for (int i = transaction.outputs().size() - 1; i >= 0; i--) {
            TxOutput output = transaction.outputs().get(i);
            if (state.wallet().owns(output.script()) == sent) {
                continue;
            }
            ObjectNode one = Json.object();
            one.put("address", state.wallet().address(output.script()));
            one.put("category", sent ? "send" : transaction.isCoinbase() ? "generate" : "receive");
            one.put("amount", Json.coins(sent ? -output.value() : output.value()));
            one.put("vout", i);
            found.addPlace(one, state);
            one.put("txid", transaction.txid().toString());
            one.put("time", one.path("blocktime").asLong(state.nowSeconds()));
            entries.add(one);
        }
    }

    // ---- UTXO locks

    /**
     * Locks or unlocks all of the outputs or none, as in Bitcoin Core. A legacy daemon accepts any outpoint unchecked.
     */
    private boolean lockUnspent(RpcArguments arguments) {
        boolean unlock = arguments.flag(0, "unlock", false);
        JsonNode given = arguments.at(1);
        badParameterIf(
                arguments.flag(2, "persistent", false), "Invalid parameter, this wallet keeps no lock over a restart");
        if (unlock && given.isMissingNode()) {
            state.wallet().locked().clear();
        }
        List<OutPoint> wanted = new ArrayList<>();
        given.forEach(one -> wanted.add(outPoint(one)));
        if (!state.consensus().isOlder()) {
            wanted.forEach(outPoint -> check(outPoint, unlock));
        }
        wanted.forEach(unlock ? state.wallet().locked()::remove : state.wallet()::lock);
        return true;
    }

    private void check(OutPoint outPoint, boolean unlock) {
        String invalid = "Invalid parameter, ";
        FoundTransaction found = RpcError.found(
                state.wallet().find(outPoint.txid()), RpcError.BAD_PARAMETER, invalid + "unknown transaction");
        badParameterIf(outPoint.index() >= found.transaction().outputs().size(), invalid + "vout index out of bounds");
        badParameterIf(state.mempool().find(outPoint) == null, invalid + "expected unspent output");
        boolean isLocked = state.wallet().locked().contains(outPoint);
        badParameterIf(unlock && !isLocked, invalid + "expected locked output");
        badParameterIf(!unlock && isLocked, invalid + "output already locked");
    }

    // ---- wallet information

    private ObjectNode describe() {
        ObjectNode out = Json.object();
        out.put("walletname", "");
        out.put("walletversion", WALLET_VERSION);
        out.put("format", "memory");
        out.put("keypoolsize", HashLockRing.MAX_LOCKS - state.walletLocks().size());
        WalletLock keys = state.wallet().keys();
        if (keys.isEncrypted()) {
            out.put("unlocked_until", keys.unlockedUntil());
        }
        out.put("paytxfee", Json.coins(0));
        out.put("private_keys_enabled", true);
        out.put("avoid_reuse", false);
        out.put("scanning", false);
        out.put("descriptors", false);
        return out;
    }

    private ObjectNode balances() {
        long waiting = 0;
        for (MempoolEntry entry : state.mempool().entries()) {
            for (int i = 0; i < entry.transaction().outputs().size(); i++) {
                TxOutput output = entry.transaction().outputs().get(i);
                boolean free = !state.mempool().isSpent(new OutPoint(entry.txid(), i));
                waiting += free && state.wallet().owns(output.script()) ? output.value() : 0;
            }
        }
        ObjectNode out = Json.object();
        out.putObject("mine")
                .put("trusted", Json.coins(balance(0)))
                .put("untrusted_pending", Json.coins(waiting))
                .put("immature", Json.coins(state.wallet().immature()));
        return out;
    }
}
