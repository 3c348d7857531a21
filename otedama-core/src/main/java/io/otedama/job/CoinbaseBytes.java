package io.otedama.job;

import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import java.io.ByteArrayOutputStream;

/** Writes the parts of a transaction: integers little-endian, lengths as compact sizes. One thread. */
final class CoinbaseBytes extends ByteArrayOutputStream {
    /** Where the length of a coinbase's script stands: behind version, number of inputs and outpoint. */
    static final int SCRIPT_LENGTH_AT = 4 + 1 + 36;

    /** Consensus: a coinbase's script has 2 to 100 bytes. */
    static final int MAX_SCRIPT_BYTES = 100;

    CoinbaseBytes(int expectedBytes) {
        super(expectedBytes);
    }

    /**
     * A coinbase up to its extranonce.
     *
     * @param scriptBytes length of the input's whole script
     * @param scriptHead what stands in it before the extranonce
     */
    static byte[] prefix(int version, int scriptBytes, byte[] scriptHead) {
        CoinbaseBytes prefix = new CoinbaseBytes(MAX_SCRIPT_BYTES);
        prefix.writeInt(version);
        prefix.write(1);
        prefix.writeBytes(new byte[Hash256.BYTES]);
        prefix.writeInt(-1);
        CompactSize.write(prefix, scriptBytes);
        prefix.writeBytes(scriptHead);
        return prefix.toByteArray();
    }

    /** Bytes of an output with that script. */
    static int outputSize(byte[] script) {
        return Long.BYTES + CompactSize.size(script.length) + script.length;
    }

    void writeInt(int value) {
        for (int i = 0; i < Integer.BYTES; i++) {
            write(value >>> (8 * i));
        }
    }

    /** Value in base units, length of the script, script. */
    void writeOutput(long value, byte[] script) {
        writeInt((int) value);
        writeInt((int) (value >>> 32));
        CompactSize.write(this, script.length);
        writeBytes(script);
    }
}
