package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.ChainRules;
import io.otedama.internal.RecentMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects outputs that the wallet lists as confirmed although the chain does not have them. Litecoin Core confirms a
 * transaction when its MWEB kernel is mined, even as part of another transaction. A stranger can thus seem to pay the
 * wallet any amount, by replacing a peg-in that pays it with one that does not. Not thread-safe.
 */
final class PhantomOutputs {
    private static final int MAX_REMEMBERED = 100_000;

    /** A serialised transaction's version, marker and flags. */
    private static final Pattern MWEB_FLAG = Pattern.compile(".{8}000[89]");

    private final WalletRpc rpc;
    private final boolean hasMweb;

    /** Transactions that are deep in the chain or have no MWEB data, so that a large wallet costs no further calls. */
    private final Set<String> verified = RecentMap.set(MAX_REMEMBERED);

    /** By block and txid, so that a lasting phantom does not cost a block at each listing. */
    private final Map<String, Boolean> listedByBlock = RecentMap.byUse(MAX_REMEMBERED);

    PhantomOutputs(WalletRpc rpc, ChainRules chain) {
        this.rpc = rpc;
        this.hasMweb = chain.templateRules().contains("mweb");
    }

    /** Whether the chain has an output. */
    enum Proof {
        REAL,
        PHANTOM,
        /** It is not in the UTXO set, and its block is pruned or may not be read. */
        NONE
    }

    /**
     * Accepts an output of a transaction with MWEB data only if the chain has it unspent, or its block has that
     * transaction. For outputs that leave MWEB, see {@link PegOuts}.
     *
     * @param entry of {@code listunspent} or {@code listtransactions}
     */
    Proof prove(JsonNode entry) {
        String txid = entry.path("txid").asText();
        if (!hasMweb
                || !entry.path("vout").isIntegralNumber()
                || entry.path("confirmations").asInt() < 1
                || entry.path("generated").asBoolean()
                || verified.contains(txid)) {
            return Proof.REAL;
        }
        JsonNode output = rpc.call("gettxout", txid, entry.path("vout").asLong(), false);
        if (output.isNull()) {
            JsonNode transaction = rpc.call("gettransaction", txid);
            if (MWEB_FLAG.matcher(transaction.path("hex").asText()).lookingAt()) {
                return proveByBlock(txid, transaction.path("blockhash").asText());
            }
        }
        if (output.isNull() || output.path("confirmations").asInt() >= WalletRpc.SETTLED_DEPTH) {
            verified.add(txid);
        }
        return Proof.REAL;
    }

    private Proof proveByBlock(String txid, String block) {
        Boolean isListed = listedByBlock.computeIfAbsent(
                block + txid,
                key -> rpc.transactionsOf(block)
                        .map(txids -> txids.contains(txid))
                        .orElse(null));
        if (isListed == null) {
            return Proof.NONE;
        }
        return isListed ? Proof.REAL : Proof.PHANTOM;
    }
}
