package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Optional;

/** Coins that no longer exist, because a reorganisation took what paid them out of the chain. */
@SuppressWarnings("removal")
final class LostCoins {
    /** Transactions between the coin and the one that was replaced: the memory pool knows no longer chain. */
    private static final int MAX_GENERATIONS = 25;

    private final WalletRpc rpc;

    LostCoins(WalletRpc rpc) {
        this.rpc = rpc;
    }

    /** How deep the blocks are that took the place of what paid one of these coins; 0 when they may come back any time. */
    int depth(List<TxOutPoint> coins) {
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
            return Math.max(0, -confirmations); // below zero: so deep is another one that spent the same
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

    /** 0 where its script does not say the height. */
    private int coinbaseDepth(byte[] script) {
        int height = CoinbaseHeight.read(script);
        return height == CoinbaseHeight.NONE ? 0 : rpc.tipHeight() - height + 1;
    }
}
