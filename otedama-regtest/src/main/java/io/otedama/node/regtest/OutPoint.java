package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.rpc.Json;

/**
 * One output of one transaction: what an input spends.
 *
 * @param index place of the output, unsigned 32 bit
 */
public record OutPoint(Hash256 txid, int index) {
    /** What the only input of a coinbase names. */
    public static final OutPoint NONE = new OutPoint(Hash256.ZERO, -1);

    /** As calls name it. */
    ObjectNode toJson() {
        return Json.object().put("txid", txid.toString()).put("vout", Integer.toUnsignedLong(index));
    }

    @Override
    public String toString() {
        return txid + ":" + Integer.toUnsignedString(index);
    }
}
