package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.RawTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Calls;
import io.otedama.internal.Coinbases;
import java.util.Arrays;

/**
 * The coinbase of a declared Stratum V2 job, parsed from the bytes before and after the extranonce. The extranonce ends
 * the input script. Immutable.
 *
 * <p>The expected fields are the version, an optional segwit marker and flag, one input with the null outpoint, the
 * script length, the script (block height, any tags, then the extranonce), the sequence number, the outputs, an
 * optional witness and the lock time.
 */
@SuppressWarnings("removal")
@Internal
public final class DeclaredCoinbase {
    /** The longest extranonce that a Stratum V2 solution can carry. */
    public static final int MAX_EXTRANONCE_BYTES = 32;

    private static final int SEQUENCE_BYTES = 4;
    private static final int LOCK_TIME_BYTES = 4;

    /** The input count of 1, followed by the null outpoint. */
    private static final byte[] INPUT = Hex.decode("01" + "00".repeat(Hash256.BYTES) + "ffffffff");

    private final byte[] bytes;
    private final int scriptBytes;
    private final int extranonceBytes;
    private final int height;

    private DeclaredCoinbase(byte[] bytes, int extranonceBytes) throws CustomWorkException {
        this.bytes = bytes;
        this.scriptBytes = bytes[Coinbases.SCRIPT_LENGTH_AT] & 0xff;
        this.extranonceBytes = extranonceBytes;
        this.height = readHeight();
    }

    /**
     * Parses a declared coinbase.
     *
     * @param prefix the bytes before the extranonce, including any segwit marker and flag
     * @param suffix the bytes after it, including any witness
     * @throws CustomWorkException if they do not form a coinbase
     */
    public static DeclaredCoinbase read(byte[] prefix, byte[] suffix) throws CustomWorkException {
        boolean witness = prefix.length > 5 && prefix[4] == 0 && prefix[5] == 1;
        int lengthAt = Coinbases.SCRIPT_LENGTH_AT + (witness ? 2 : 0);
        if (prefix.length <= lengthAt) {
            throw new CustomWorkException("invalid-coinbase-tx");
        }
        int extranonce = (prefix[lengthAt] & 0xff) - (prefix.length - lengthAt - 1);
        if (!Arrays.equals(prefix, lengthAt - INPUT.length, lengthAt, INPUT, 0, INPUT.length)
                || extranonce < 0
                || extranonce > MAX_EXTRANONCE_BYTES
                || (prefix[lengthAt] & 0xff) > Coinbases.MAX_SCRIPT_BYTES) {
            throw new CustomWorkException("invalid-coinbase-tx-input");
        }
        byte[] whole = ByteArrays.concat(prefix, new byte[extranonce], suffix);
        RawTransaction parsed = Calls.parsed(() -> RawTransaction.parse(whole, 0))
                .filter(one -> one.length() == whole.length)
                .orElseThrow(() -> new CustomWorkException("invalid-coinbase-tx"));
        return new DeclaredCoinbase(parsed.withoutWitness(), extranonce);
    }

    private int readHeight() throws CustomWorkException {
        int at = Coinbases.SCRIPT_LENGTH_AT + 1;
        int read = CoinbaseHeight.read(Arrays.copyOfRange(bytes, at, at + scriptBytes));
        if (read == CoinbaseHeight.NONE) {
            throw new CustomWorkException("invalid-coinbase-tx-input");
        }
        return read;
    }

    /** Returns the block height. */
    public int height() {
        return height;
    }

    int extranonceBytes() {
        return extranonceBytes;
    }

    /** Returns the output count as a CompactSize, followed by the outputs. */
    byte[] outputs() {
        int at = Coinbases.SCRIPT_LENGTH_AT + 1 + scriptBytes + SEQUENCE_BYTES;
        return Arrays.copyOfRange(bytes, at, bytes.length - LOCK_TIME_BYTES);
    }

    /**
     * Returns the coinbase without witness, with the extranonce filled in.
     *
     * @param extranonce the complete extranonce
     */
    byte[] with(byte[] extranonce) {
        byte[] whole = bytes.clone();
        int at = Coinbases.SCRIPT_LENGTH_AT + 1 + scriptBytes - extranonceBytes;
        System.arraycopy(extranonce, 0, whole, at, extranonceBytes);
        return whole;
    }
}
