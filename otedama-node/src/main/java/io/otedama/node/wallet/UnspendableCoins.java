package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.spi.TxOutPoint;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds up the coins that a wallet shows but the pool cannot spend. See {@link io.otedama.spi.Wallet#unspendable}. */
final class UnspendableCoins {
    private static final String MWEB =
            "in MWEB (send the wallet's whole balance to one of its addresses outside MWEB, such as the pool's address)";
    private static final String WATCH_ONLY =
            "watch-only (send it to this wallet, or declare it in payments.coldStorage)";
    private static final String LOCKED =
            "locked (see listlockunspent, and unlock what you have locked with lockunspent)";

    private UnspendableCoins() {}

    /** @param locked the UTXOs that another program has locked */
    static Map<String, Long> read(WalletRpc rpc, Set<TxOutPoint> locked) {
        Map<String, Long> amounts = new TreeMap<>();
        for (JsonNode coin : rpc.allUnspent()) {
            boolean isMweb = !coin.path("vout").isIntegralNumber();
            if (isMweb || !coin.path("spendable").asBoolean(true)) {
                WalletRpc.tryDecode(() -> rpc.units("listunspent", coin.path("amount")))
                        .ifPresent(amount -> amounts.merge(isMweb ? MWEB : WATCH_ONLY, amount, Long::sum));
            }
        }
        for (TxOutPoint coin : locked) {
            rpc.unspentOutput(coin.txid(), coin.index())
                    .ifPresent(output -> amounts.merge(LOCKED, rpc.units("gettxout", output.path("value")), Long::sum));
        }
        amounts.values().removeIf(amount -> amount == 0);
        return amounts;
    }
}
