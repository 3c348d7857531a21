package io.otedama.spi;

import io.otedama.chain.Hash256;

/**
 * A reference to one transaction output (an outpoint), which identifies a UTXO.
 *
 * @param index place among the outputs, unsigned 32 bit
 */
public record TxOutPoint(Hash256 txid, int index) {
    /** {@code txid:index}, as every Bitcoin tool writes it. */
    @Override
    public String toString() {
        return txid + ":" + Integer.toUnsignedString(index);
    }
}
