package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Optional;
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
@SuppressWarnings("removal")
final class TransactionTracker {
    /** How many outputs to probe in the UTXO set for a transaction that the wallet does not know. */
    private static final int MAX_OUTPUTS_ASKED = 16;

    /** How many unconfirmed ancestors to follow; the mempool allows no longer chain. */
    private static final int MAX_GENERATIONS = 25;

    private final WalletRpc rpc;
    private final WalletLag lag;

    TransactionTracker(WalletRpc rpc, WalletLag lag) {
        this.rpc = rpc;
        this.lag = lag;
    }

    TransactionState find(Hash256 txid, List<TxOutPoint> inputs) {
        TransactionState before = inBlock(rpc.find(txid));
        if (before != null) {
            return before;
        }
        if (rpc.isInMempool(txid)) {
            return TransactionState.IN_MEMPOOL;
        }
        List<TxOutPoint> gone = inputs.stream().filter(rpc::isSpent).toList();
        if (gone.isEmpty()) {
            return TransactionState.UNKNOWN;
        }
        Optional<JsonNode> again = rpc.find(txid);
        TransactionState after = again.isPresent() ? inBlock(again) : inBlock(txid);
        if (after != null) {
            return after;
        }
        if (rpc.isInMempool(txid)) {
            return TransactionState.IN_MEMPOOL;
        }
        if (gone.stream().allMatch(this::isYetToCome) && lag.lacksBlocks()) {
            throw new WalletException(
                    Reason.UNREACHABLE,
                    "the wallet's daemon " + rpc.name()
                            + " is still syncing or reindexing and does not have the inputs of transaction " + txid
                            + " yet");
        }
        Hash256 rival = rival(txid, again, inputs);
        return rival == null ? TransactionState.lost(depthOfLost(gone)) : TransactionState.conflicted(rival);
    }

    /**
     * Returns whether the wallet knows the transaction that created this UTXO but has it in no block of the chain. That
     * is temporary during a reindex, and permanent if its block was orphaned.
     */
    private boolean isYetToCome(TxOutPoint coin) {
        return rpc.find(coin.txid())
                .filter(payer -> payer.path("confirmations").asInt(-1) == 0)
                .isPresent();
    }

    /** Returns the confirmed state, or null unless the wallet reports the transaction in a block of the best chain. */
    private @Nullable TransactionState inBlock(Optional<JsonNode> known) {
        if (known.isEmpty() || known.get().path("confirmations").asInt(0) < 1) {
            return null;
        }
        JsonNode transaction = known.get();
        Hash256 block = rpc.hash("gettransaction", transaction.path("blockhash"));
        int height = transaction.path("blockheight").asInt(-1);
        return TransactionState.confirmed(
                transaction.path("confirmations").asInt(), block, height >= 0 ? height : rpc.height(block));
    }

    /** Locates another wallet's transaction through one of its unspent outputs; null if it has none. */
    private @Nullable TransactionState inBlock(Hash256 txid) {
        for (int index = 0; index < MAX_OUTPUTS_ASKED; index++) {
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
    private @Nullable Hash256 rival(Hash256 txid, Optional<JsonNode> known, List<TxOutPoint> inputs) {
        if (known.isPresent()) {
            for (JsonNode conflict : known.get().path("walletconflicts")) {
                Hash256 other = rpc.hash("gettransaction", conflict);
                if (isAlive(other)) {
                    return other;
                }
            }
        }
        List<Hash256> recent = rpc.recent();
        for (int i = recent.size() - 1; i >= 0; i--) {
            Hash256 other = recent.get(i);
            if (!other.equals(txid) && spendsAny(other, inputs) && isAlive(other)) {
                return other;
            }
        }
        return null;
    }

    private boolean isAlive(Hash256 txid) {
        return inBlock(rpc.find(txid)) != null || rpc.isInMempool(txid);
    }

    private boolean spendsAny(Hash256 txid, List<TxOutPoint> inputs) {
        Optional<JsonNode> known = rpc.find(txid);
        if (known.isEmpty()) {
            return false;
        }
        try {
            PaymentTransaction transaction = PaymentTransaction.parse(
                    rpc.bytes("gettransaction", known.get().path("hex")));
            return transaction.inputs().stream().anyMatch(inputs::contains);
        } catch (IllegalArgumentException e) {
            return false; // MWEB data or zero-value outputs: not one of the pool's
        }
    }

    /**
     * For UTXOs that a reorganisation removed, returns the depth of the blocks that replaced theirs; 0 if they may
     * still come back.
     */
    private int depthOfLost(List<TxOutPoint> coins) {
        return coins.stream()
                .map(TxOutPoint::txid)
                .distinct()
                .mapToInt(payer -> depth(payer, 0))
                .max()
                .orElse(0);
    }

    private int depth(Hash256 payer, int generation) {
        Optional<JsonNode> known = rpc.find(payer);
        int confirmations = known.map(one -> one.path("confirmations").asInt()).orElse(1);
        if (confirmations != 0) {
            return Math.max(0, -confirmations); // negative: the depth of the conflicting transaction
        }
        String raw = known.map(one -> one.path("hex").asText()).orElse("");
        if (generation == MAX_GENERATIONS || raw.isEmpty() || rpc.isInMempool(payer)) {
            return 0;
        }
        int deepest = 0;
        for (JsonNode input : rpc.call("decoderawtransaction", raw).path("vin")) {
            int depth = input.has("coinbase")
                    ? coinbaseDepth(Hex.decode(input.path("coinbase").asText()))
                    : depth(rpc.outPoint("decoderawtransaction", input).txid(), generation + 1);
            deepest = Math.max(deepest, depth);
        }
        return deepest;
    }

    /** Returns 0 if the coinbase script has no height (before BIP 34). */
    private int coinbaseDepth(byte[] script) {
        int height = CoinbaseHeight.read(script);
        return height == CoinbaseHeight.NONE ? 0 : rpc.tipHeight() - height + 1;
    }
}
