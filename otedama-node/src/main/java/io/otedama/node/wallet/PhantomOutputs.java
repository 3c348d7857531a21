package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.ChainRules;
import io.otedama.internal.RecentMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects outputs that the wallet lists as confirmed although the chain does not have them. Litecoin Core confirms a
 * transaction when its MWEB kernel is mined, even as part of another transaction. A stranger can thus seem to pay the
 * wallet any amount, by replacing a peg-in that pays it with one that does not. Not thread-safe.
 */
final class PhantomOutputs {
    private static final int MAX_REMEMBERED = 100_000;

    private final WalletRpc rpc;
    private final boolean hasMweb;

    /** Transactions that were seen deep in the chain, so that a large wallet costs no further calls. */
    private final Set<String> verified = RecentMap.set(MAX_REMEMBERED);

    PhantomOutputs(WalletRpc rpc, ChainRules chain) {
        this.rpc = rpc;
        this.hasMweb = chain.templateRules().contains("mweb");
    }

    /** @param coin an entry of {@code listunspent} */
    boolean isPhantom(JsonNode coin) {
        String txid = coin.path("txid").asText();
        if (!hasMweb
                || !coin.path("vout").isIntegralNumber()
                || coin.path("confirmations").asInt() < 1
                || verified.contains(txid)) {
            return false;
        }
        JsonNode output = rpc.call("gettxout", txid, coin.path("vout").asLong(), false);
        if (output.path("confirmations").asInt() >= WalletRpc.SETTLED_DEPTH) {
            verified.add(txid);
        }
        return output.isNull();
    }

    /** Returns the txids of all of them. They cannot be spent, so the wallet lists them as UTXOs for ever. */
    Set<String> txids() {
        return hasMweb
                ? rpc.allUnspent().valueStream().filter(this::isPhantom).map(coin -> coin.path("txid").asText()).collect(Collectors.toSet())
                : Set.of();
    }
}
