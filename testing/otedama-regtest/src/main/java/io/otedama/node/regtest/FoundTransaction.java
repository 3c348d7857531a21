package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * A transaction and its location.
 *
 * @param entry the best-chain block that contains it, or null while it is in the mempool
 * @param index its position in that block
 */
record FoundTransaction(
        RegtestTransaction transaction, @Nullable ChainEntry entry, int index) {
    /** Returns the confirmations: 1 in the tip block, 0 in the mempool. */
    int confirmations(ChainState state) {
        return entry == null ? 0 : state.best().confirmations(entry);
    }

    /** Adds the confirmations to an RPC response, and the containing block if there is one. */
    void addBlockInfo(ObjectNode out, ChainState state) {
        out.put("confirmations", confirmations(state));
        if (entry != null) {
            out.put("blockhash", entry.hash().toString());
            out.put("blockheight", entry.height());
            out.put("blockindex", index);
            out.put("blocktime", Integer.toUnsignedLong(entry.header().time()));
        }
    }
}
