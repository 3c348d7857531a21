package io.otedama.node.regtest;

import io.otedama.annotation.Internal;
import java.util.List;

/**
 * A transaction input. The arrays are shared and must not be modified.
 *
 * @param script the scriptSig
 * @param sequence unsigned 32 bit
 * @param witness the witness stack, first item at the bottom; empty if there is none
 */
@Internal
@SuppressWarnings("ArrayRecordComponent") // inputs are never compared
public record TxInput(OutPoint previous, byte[] script, int sequence, List<byte[]> witness) {
    /** The sequence number that makes an input final. */
    public static final int FINAL_SEQUENCE = -1;

    /** The sequence number that wallets use: it signals RBF and enables the lock time. */
    static final int REPLACEABLE = 0xfffffffd;

    public TxInput {
        witness = List.copyOf(witness);
    }

    static TxInput unsigned(OutPoint previous) {
        return new TxInput(previous, new byte[0], REPLACEABLE, List.of());
    }

    TxInput withWitness(List<byte[]> stack) {
        return new TxInput(previous, script, sequence, stack);
    }
}
