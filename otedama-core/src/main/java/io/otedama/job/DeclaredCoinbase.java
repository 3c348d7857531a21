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
        this.scriptBytes = bytes[Coinbases.SCRIPT_LENGTH_OFFSET] & 0xff;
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
        int lengthOffset = Coinbases.SCRIPT_LENGTH_OFFSET + (witness ? 2 : 0);
        if (prefix.length <= lengthOffset) {
            throw new CustomWorkException("invalid-coinbase-tx");
        }
        int extranonce = (prefix[lengthOffset] & 0xff) - (prefix.length - lengthOffset - 1);
        if (!Arrays.equals(prefix, lengthOffset - INPUT.length, lengthOffset, INPUT, 0, INPUT.length)
                || extranonce < 0
                || extranonce > MAX_EXTRANONCE_BYTES
                || (prefix[lengthOffset] & 0xff) > Coinbases.MAX_SCRIPT_BYTES) {
            throw new CustomWorkException("invalid-coinbase-tx-input");
        }
        byte[] whole = ByteArrays.concat(prefix, new byte[extranonce], suffix);
        RawTransaction parsed = Calls.parsed(() -> RawTransaction.parse(whole, 0))
                .filter(transaction -> transaction.length() == whole.length)
                .orElseThrow(() -> new CustomWorkException("invalid-coinbase-tx"));
        return new DeclaredCoinbase(parsed.withoutWitness(), extranonce);
    }

    private int readHeight() throws CustomWorkException {
        int offset = Coinbases.SCRIPT_LENGTH_OFFSET + 1;
        int parsedHeight = CoinbaseHeight.read(Arrays.copyOfRange(bytes, offset, offset + scriptBytes));
        if (parsedHeight == CoinbaseHeight.NONE) {
            throw new CustomWorkException("invalid-coinbase-tx-input");
        }
        return parsedHeight;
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
        int offset = Coinbases.SCRIPT_LENGTH_OFFSET + 1 + scriptBytes + SEQUENCE_BYTES;
        return Arrays.copyOfRange(bytes, offset, bytes.length - LOCK_TIME_BYTES);
    }

    /**
     * Returns the coinbase without witness, with the extranonce filled in.
     *
     * @param extranonce the complete extranonce
     */
    byte[] withExtranonce(byte[] extranonce) {
        byte[] whole = bytes.clone();
        int offset = Coinbases.SCRIPT_LENGTH_OFFSET + 1 + scriptBytes - extranonceBytes;
        System.arraycopy(extranonce, 0, whole, offset, extranonceBytes);
        return whole;
    }

    int size() {
        return bytes.length;
    }
}
