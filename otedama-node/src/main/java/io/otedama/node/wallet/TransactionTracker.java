package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the state of a transaction from the wallet, the mempool and the UTXO set, in this order:
 *
 * <ol>
 *   <li>{@code CONFIRMED} if the wallet reports it in a block.
 *   <li>{@code IN_MEMPOOL} if the mempool contains it.
 *   <li>{@code CONFLICTED} if one of its inputs is spent or no longer exists, unless the transaction itself spent it,
 *       having just been mined or been sent by another wallet.
 *   <li>{@code UNKNOWN} otherwise.
 * </ol>
 *
 * <p>{@link #find} throws while the daemon lacks the blocks that created the inputs, because the state cannot be known
 * then.
 */
final class TransactionTracker {
    /** How many outputs to probe in the UTXO set for a transaction that the wallet does not know. */
    private static final int MAX_OUTPUTS_PROBED = 16;

    /** How many generations of unconfirmed ancestors to follow: a whole mempool cluster of Bitcoin Core 31 and later. */
    private static final int MAX_GENERATIONS = 64;

    private final WalletRpc rpc;
    private final WalletLag lag;

    TransactionTracker(WalletRpc rpc, WalletLag lag) {
        this.rpc = rpc;
        this.lag = lag;
    }

    TransactionState find(Hash256 txid, List<TxOutPoint> inputs) {
        TransactionState before = confirmedState(rpc.find(txid));
        if (before != null) {
            return before;
        }
        if (rpc.isInMempool(txid)) {
            return TransactionState.IN_MEMPOOL;
        }
        List<TxOutPoint> spentInputs = inputs.stream().filter(rpc::isSpent).toList();
        if (spentInputs.isEmpty()) {
            return TransactionState.UNKNOWN;
        }
        Optional<JsonNode> walletTx = rpc.find(txid);
        TransactionState after = walletTx.isPresent() ? confirmedState(walletTx) : confirmedState(txid);
        if (after != null) {
            return after;
        }
        if (rpc.isInMempool(txid)) {
            return TransactionState.IN_MEMPOOL;
        }
        if (spentInputs.stream().allMatch(this::hasUnconfirmedParent) && lag.lacksBlocks()) {
            throw new WalletBehindException(
                    Reason.UNREACHABLE,
                    "the wallet's daemon " + rpc.daemonName()
                            + " is still syncing or reindexing and does not have the inputs of transaction " + txid
                            + " yet");
        }
        Hash256 conflict = findConflict(txid, walletTx, inputs);
        return conflict == null
                ? TransactionState.lost(reorgDepth(spentInputs))
                : TransactionState.conflicted(conflict);
    }

    /**
     * Returns whether the wallet knows the transaction that created this UTXO but has it in no block of the chain. That
     * is temporary during a reindex, and permanent if its block was orphaned.
     */
    private boolean hasUnconfirmedParent(TxOutPoint coin) {
        return rpc.find(coin.txid())
                .filter(parent -> parent.path("confirmations").asInt(-1) == 0)
                .isPresent();
    }

    /** Returns the confirmed state, or null unless the wallet reports the transaction in a block of the best chain. */
    private @Nullable TransactionState confirmedState(Optional<JsonNode> walletTx) {
        if (walletTx.isEmpty() || walletTx.get().path("confirmations").asInt(0) < 1) {
            return null;
        }
        JsonNode transaction = walletTx.get();
        Hash256 block = rpc.hash("gettransaction", transaction.path("blockhash"));
        int height = transaction.path("blockheight").asInt(-1);
        return TransactionState.confirmed(
                transaction.path("confirmations").asInt(), block, height >= 0 ? height : rpc.height(block));
    }

    /** Locates another wallet's transaction through one of its unspent outputs; null if it has none. */
    private @Nullable TransactionState confirmedState(Hash256 txid) {
        for (int index = 0; index < MAX_OUTPUTS_PROBED; index++) {
            Optional<JsonNode> output = rpc.unspentOutput(txid, index);
            if (output.isPresent() && output.get().path("confirmations").asInt(0) > 0) {
                int confirmations = output.get().path("confirmations").asInt();
                int tip = rpc.height(rpc.hash("gettxout", output.get().path("bestblock")));
                int height = tip - confirmations + 1;
                return TransactionState.confirmed(confirmations, rpc.blockAt(height), height);
            }
        }
        return null;
    }

    /**
     * Finds the transaction that spent an input, among the conflicts that the wallet reports and then its latest sends.
     */
    private @Nullable Hash256 findConflict(Hash256 txid, Optional<JsonNode> walletTx, List<TxOutPoint> inputs) {
        if (walletTx.isPresent()) {
            for (JsonNode conflict : walletTx.get().path("walletconflicts")) {
                Hash256 other = rpc.hash("gettransaction", conflict);
                if (isConfirmedOrInMempool(other)) {
                    return other;
                }
            }
        }
        List<Hash256> recent = rpc.recentSends();
        for (int i = recent.size() - 1; i >= 0; i--) {
            Hash256 other = recent.get(i);
            if (!other.equals(txid) && spendsAny(other, inputs) && isConfirmedOrInMempool(other)) {
                return other;
            }
        }
        return null;
    }

    private boolean isConfirmedOrInMempool(Hash256 txid) {
        return confirmedState(rpc.find(txid)) != null || rpc.isInMempool(txid);
    }

    private boolean spendsAny(Hash256 txid, List<TxOutPoint> inputs) {
        Optional<JsonNode> walletTx = rpc.find(txid);
        if (walletTx.isEmpty()) {
            return false;
        }
        try {
            PaymentTransaction transaction = PaymentTransaction.parse(
                    rpc.bytes("gettransaction", walletTx.get().path("hex")));
            return transaction.inputs().stream().anyMatch(inputs::contains);
        } catch (IllegalArgumentException e) {
            return false; // MWEB data or zero-value outputs: not one of the pool's
        }
    }

    /**
     * For UTXOs that a reorganisation removed, returns the depth of the blocks that replaced theirs; 0 if they may
     * still come back.
     */
    private int reorgDepth(List<TxOutPoint> coins) {
        // Each ancestor is visited once, because the paths to it can double with every generation.
        Set<Hash256> visited = new HashSet<>();
        List<Hash256> parents = coins.stream().map(TxOutPoint::txid).toList();
        int deepest = 0;
        for (int generation = 0; !parents.isEmpty(); generation++) {
            List<Hash256> grandparents = new ArrayList<>();
            for (Hash256 parent : parents) {
                if (visited.add(parent)) {
                    deepest = Math.max(deepest, depth(parent, generation, grandparents));
                }
            }
            parents = grandparents;
        }
        return deepest;
    }

    /** Returns the depth that this transaction itself shows, and collects the ancestors that may show more. */
    private int depth(Hash256 parent, int generation, List<Hash256> grandparents) {
        Optional<JsonNode> walletTx = rpc.find(parent);
        int confirmations = walletTx.map(tx -> tx.path("confirmations").asInt()).orElse(1);
        if (confirmations != 0) {
            return Math.max(0, -confirmations); // negative: the depth of the conflicting transaction
        }
        String raw = walletTx.map(tx -> tx.path("hex").asText()).orElse("");
        if (generation == MAX_GENERATIONS || raw.isEmpty() || rpc.isInMempool(parent)) {
            return 0;
        }
        for (JsonNode input : rpc.call("decoderawtransaction", raw).path("vin")) {
            if (input.has("coinbase")) {
                return coinbaseDepth(Hex.decode(input.path("coinbase").asText()));
            }
            grandparents.add(rpc.outPoint("decoderawtransaction", input).txid());
        }
        return 0;
    }

    /** Returns 0 if the coinbase script has no height (before BIP 34). */
    private int coinbaseDepth(byte[] script) {
        int height = CoinbaseHeight.read(script);
        return height == CoinbaseHeight.NONE ? 0 : rpc.tipHeight() - height + 1;
    }
}
