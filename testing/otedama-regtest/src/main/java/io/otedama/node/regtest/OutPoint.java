package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.node.regtest.rpc.Json;

/**
 * A reference to one output of a transaction, as spent by an input.
 *
 * @param index position of the output, unsigned 32 bit
 */
@Internal
public record OutPoint(Hash256 txid, int index) {
    /** The null outpoint of a coinbase input. */
    public static final OutPoint NONE = new OutPoint(Hash256.ZERO, -1);

    /** Returns the outpoint in the JSON form that RPC methods use. */
    ObjectNode toJson() {
        return Json.object().put("txid", txid.toString()).put("vout", Integer.toUnsignedLong(index));
    }

    @Override
    public String toString() {
        return txid + ":" + Integer.toUnsignedString(index);
    }
}
