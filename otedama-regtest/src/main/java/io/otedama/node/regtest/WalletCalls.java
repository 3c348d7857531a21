package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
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

/** The calls about the wallet: what it is and holds, which coins it must not choose, what it has sent and received. Any thread. */
final class WalletCalls {
    private static final int ANY_CONFIRMATIONS = 9_999_999;
    private static final int WALLET_VERSION = 169_900;

    /** Blocks that are looked at for what was sent and received, from the tip down. */
    private static final int MAX_BLOCKS = 2_000;

    private static final int DEFAULT_COUNT = 10;

    private final RegtestChain chain;

    WalletCalls(RegtestChain chain) {
        this.chain = chain;
    }

    void register(Map<String, RpcMethod> methods) {
        RpcMethod newAddress = a -> Json.text(chain.change(s -> s.wallet().newAddress()));
        methods.put("getnewaddress", newAddress);
        methods.put("getrawchangeaddress", newAddress);
        methods.put("getbalance", this::getBalance);
        methods.put("listunspent", this::listUnspent);
        methods.put("gettransaction", this::getTransaction);
        methods.put("listtransactions", this::listTransactions);
        methods.put("lockunspent", this::lockUnspent);
        methods.put("listlockunspent", a -> chain.read(WalletCalls::locked));
        methods.put("getwalletinfo", a -> chain.read(WalletCalls::describe));
        methods.put("getbalances", a -> chain.read(WalletCalls::balances));
        methods.put("walletpassphrase", this::unlock);
        methods.put(
                "walletlock",
                a -> chain.change(s -> {
                    s.wallet().keys().lock();
                    return Json.nothing();
                }));
    }

    private JsonNode getBalance(RpcArguments arguments) {
        int least = Math.max(1, arguments.integer(1, "minconf", 1));
        return DecimalNode.valueOf(Json.coins(chain.read(s -> balance(s, least))));
    }

    private static long balance(ChainState s, int leastConfirmations) {
        return s.wallet().coins().stream()
                .filter(coin -> coin.confirmations() >= leastConfirmations)
                .mapToLong(coin -> coin.coin().value())
                .sum();
    }

    private JsonNode listUnspent(RpcArguments arguments) {
        int least = arguments.integer(0, "minconf", 1);
        int most = arguments.integer(1, "maxconf", ANY_CONFIRMATIONS);
        Set<String> addresses = new HashSet<>();
        arguments.at(2).forEach(address -> addresses.add(address.asText()));
        return chain.read(s -> {
            ArrayNode out = Json.array();
            s.wallet().unlocked().stream()
                    .filter(coin -> coin.confirmations() >= least && coin.confirmations() <= most)
                    .map(coin -> unspent(s, coin))
                    .filter(one -> addresses.isEmpty()
                            || addresses.contains(one.path("address").asText()))
                    .forEach(out::add);
            return out;
        });
    }

    private static ObjectNode unspent(ChainState s, RegtestWallet.Spendable coin) {
        ObjectNode one = Json.object();
        one.put("txid", coin.outPoint().txid().toString());
        one.put("vout", coin.outPoint().index());
        one.put("address", s.wallet().address(coin.coin().script()));
        one.put("scriptPubKey", Hex.encode(coin.coin().script()));
        one.put("amount", Json.coins(coin.coin().value()));
        one.put("confirmations", coin.confirmations());
        return one.put("spendable", true).put("solvable", true).put("safe", true);
    }

    private JsonNode getTransaction(RpcArguments arguments) {
        Hash256 txid = arguments.hash(0, "txid");
        return chain.read(s -> {
            FoundTransaction found = s.wallet().find(txid);
            WalletEffect effect = found == null ? WalletEffect.NONE : WalletEffect.of(found.transaction(), s.wallet());
            if (found == null || !effect.isOurs()) {
                throw new RpcError(RpcError.UNKNOWN_KEY, "Invalid or non-wallet transaction id");
            }
            ObjectNode out = Json.object();
            out.put("amount", Json.coins(effect.amount()));
            if (effect.debit() > 0) {
                out.put("fee", Json.coins(-effect.fee()));
            }
            addPlace(out, s, found);
            out.put("txid", txid.toString());
            addConflicts(out, s, found);
            out.put("hex", Hex.encode(found.transaction().sharedBytes()));
            return out;
        });
    }

    /** What spent its inputs instead; once that is in a block, the confirmations are that block's, negative. */
    private static void addConflicts(ObjectNode out, ChainState s, FoundTransaction found) {
        ArrayNode conflicts = out.putArray("walletconflicts");
        for (FoundTransaction other : s.wallet().conflictsOf(found.transaction())) {
            conflicts.add(other.transaction().txid().toString());
            if (found.entry() == null && other.entry() != null) {
                int deepest = Math.min(out.path("confirmations").intValue(), -other.confirmations(s));
                out.put("confirmations", deepest);
            }
        }
    }

    /** Confirmations, and the block if there is one. */
    static void addPlace(ObjectNode out, ChainState s, FoundTransaction found) {
        out.put("confirmations", found.confirmations(s));
        ChainEntry entry = found.entry();
        if (entry != null) {
            out.put("blockhash", entry.hash().toString());
            out.put("blockheight", entry.height());
            out.put("blockindex", found.index());
            out.put("blocktime", Integer.toUnsignedLong(entry.header().time()));
        }
    }

    static OutPoint outPoint(JsonNode one) {
        Hash256 txid = RpcArguments.hash(one.path("txid").asText(""), "txid");
        JsonNode index = one.path("vout");
        if (!index.isIntegralNumber() || !index.canConvertToInt() || index.intValue() < 0) {
            throw new RpcError(RpcError.BAD_PARAMETER, "Invalid parameter, missing vout key");
        }
        return new OutPoint(txid, index.intValue());
    }

    // ---- what was sent and received

    private JsonNode listTransactions(RpcArguments arguments) {
        int count = arguments.integer(1, "count", DEFAULT_COUNT);
        int skip = arguments.integer(2, "skip", 0);
        if (count < 0 || skip < 0) {
            throw new RpcError(RpcError.BAD_PARAMETER, count < 0 ? "Negative count" : "Negative from");
        }
        return chain.read(s -> {
            List<ObjectNode> newestFirst = collect(s, (long) count + skip);
            List<ObjectNode> page =
                    new ArrayList<>(newestFirst.stream().skip(skip).limit(count).toList());
            Collections.reverse(page);
            return Json.array().addAll(page);
        });
    }

    private static List<ObjectNode> collect(ChainState s, long wanted) {
        List<ObjectNode> entries = new ArrayList<>();
        List<MempoolEntry> waiting = List.copyOf(s.mempool().entries());
        for (int i = waiting.size() - 1; i >= 0; i--) {
            add(entries, s, new FoundTransaction(waiting.get(i).transaction(), null, 0));
        }
        ChainEntry block = s.tip();
        for (int depth = 0; block != null && depth < MAX_BLOCKS && entries.size() < wanted; depth++) {
            List<RegtestTransaction> all = block.requireBlock().transactions();
            for (int i = all.size() - 1; i >= 0; i--) {
                add(entries, s, new FoundTransaction(all.get(i), block, i));
            }
            block = block.parent();
        }
        return entries;
    }

    /** As a sender: what others get. As a receiver: what we get. The last output first. */
    private static void add(List<ObjectNode> entries, ChainState s, FoundTransaction found) {
        RegtestTransaction transaction = found.transaction();
        boolean sent = !transaction.isCoinbase()
                && transaction.inputs().stream()
                        .map(s.wallet()::spentBy)
                        .anyMatch(output -> output != null && s.wallet().owns(output.script()));
        for (int i = transaction.outputs().size() - 1; i >= 0; i--) {
            TxOutput output = transaction.outputs().get(i);
            if (s.wallet().owns(output.script()) == sent) {
                continue;
            }
            ObjectNode one = Json.object();
            one.put("address", s.wallet().address(output.script()));
            one.put("category", sent ? "send" : transaction.isCoinbase() ? "generate" : "receive");
            one.put("amount", Json.coins(sent ? -output.value() : output.value()));
            one.put("vout", i);
            addPlace(one, s, found);
            one.put("txid", transaction.txid().toString());
            one.put(
                    "time",
                    found.entry() == null
                            ? s.nowSeconds()
                            : Integer.toUnsignedLong(found.entry().header().time()));
            entries.add(one);
        }
    }

    // ---- coins that are not to be chosen

    /** All of them or none, as in Bitcoin Core. An older daemon takes whatever it is told. */
    private JsonNode lockUnspent(RpcArguments arguments) {
        boolean unlock = arguments.flag(0, "unlock", false);
        JsonNode given = arguments.at(1);
        if (arguments.flag(2, "persistent", false)) {
            throw new RpcError(RpcError.BAD_PARAMETER, "Invalid parameter, this wallet keeps no lock over a restart");
        }
        return chain.change(s -> {
            if (unlock && given.isMissingNode()) {
                s.wallet().unlockAll();
            }
            List<OutPoint> wanted = new ArrayList<>();
            given.forEach(one -> wanted.add(outPoint(one)));
            if (!s.consensus().isOlder()) {
                wanted.forEach(outPoint -> check(s, outPoint, unlock));
            }
            wanted.forEach(unlock ? s.wallet()::unlock : s.wallet()::lock);
            return BooleanNode.TRUE;
        });
    }

    private static void check(ChainState s, OutPoint outPoint, boolean unlock) {
        FoundTransaction found = s.wallet().find(outPoint.txid());
        if (found == null) {
            throw invalid("unknown transaction");
        }
        if (outPoint.index() >= found.transaction().outputs().size()) {
            throw invalid("vout index out of bounds");
        }
        if (s.mempool().find(outPoint) == null) {
            throw invalid("expected unspent output");
        }
        boolean isLocked = s.wallet().locked().contains(outPoint);
        if (unlock != isLocked) {
            throw invalid(unlock ? "expected locked output" : "output already locked");
        }
    }

    private static RpcError invalid(String problem) {
        return new RpcError(RpcError.BAD_PARAMETER, "Invalid parameter, " + problem);
    }

    private static JsonNode locked(ChainState s) {
        ArrayNode out = Json.array();
        s.wallet()
                .locked()
                .forEach(outPoint ->
                        out.addObject().put("txid", outPoint.txid().toString()).put("vout", outPoint.index()));
        return out;
    }

    // ---- the wallet as a whole

    private JsonNode unlock(RpcArguments arguments) {
        String passphrase = arguments.text(0, "passphrase");
        int seconds = arguments.integer(1, "timeout");
        return chain.change(s -> {
            s.wallet().keys().unlock(passphrase, seconds);
            return Json.nothing();
        });
    }

    private static ObjectNode describe(ChainState s) {
        ObjectNode out = Json.object();
        out.put("walletname", "");
        out.put("walletversion", WALLET_VERSION);
        out.put("format", "memory");
        out.put("keypoolsize", HashLockRing.MAX_LOCKS - s.walletLocks().size());
        WalletLock keys = s.wallet().keys();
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

    private static ObjectNode balances(ChainState s) {

        long immature = 0;
        long waiting = 0;
        int next = s.tip().height() + 1;
        for (Coin coin : s.coins().ownedBy(CoinOwner.WALLET).values()) {
            immature += s.consensus().isMature(coin, next) ? 0 : coin.value();
        }
        for (MempoolEntry entry : s.mempool().entries()) {
            for (int i = 0; i < entry.transaction().outputs().size(); i++) {
                TxOutput output = entry.transaction().outputs().get(i);
                boolean free =
                        !s.mempool().isSpent(new OutPoint(entry.transaction().txid(), i));
                waiting += free && s.wallet().owns(output.script()) ? output.value() : 0;
            }
        }
        ObjectNode out = Json.object();
        out.putObject("mine")
                .put("trusted", Json.coins(balance(s, 0)))
                .put("untrusted_pending", Json.coins(waiting))
                .put("immature", Json.coins(immature));
        return out;
    }

    /**
     * What a transaction does to the wallet.
     *
     * @param credit paid to us
     * @param debit spent by us
     * @param fee what we paid to miners, only known when we spent
     */
    private record WalletEffect(long credit, long debit, long fee) {
        static final WalletEffect NONE = new WalletEffect(0, 0, 0);

        static WalletEffect of(RegtestTransaction transaction, RegtestWallet wallet) {
            long credit = sum(transaction.outputs(), wallet);
            List<TxOutput> spent = transaction.inputs().stream()
                    .map(wallet::spentBy)
                    .filter(output -> output != null)
                    .toList();
            long debit = transaction.isCoinbase() ? 0 : sum(spent, wallet);
            return new WalletEffect(credit, debit, debit > 0 ? debit - transaction.outputValue() : 0);
        }

        private static long sum(List<TxOutput> outputs, RegtestWallet wallet) {
            return outputs.stream()
                    .filter(output -> wallet.owns(output.script()))
                    .mapToLong(TxOutput::value)
                    .sum();
        }

        boolean isOurs() {
            return credit > 0 || debit > 0;
        }

        long amount() {
            return credit - debit + fee;
        }
    }
}
