package io.otedama.chain;

import io.otedama.annotation.Internal;
import java.util.Arrays;

/**
 * Encodes and decodes the block height at the start of a coinbase script (BIP 34), as a minimal script number.
 */
@Internal
public final class CoinbaseHeight {
    /** Returned by {@link #read} if the script does not start with a height. */
    public static final int NONE = -1;

    private static final int OP_N_BASE = 0x50; // OP_1 is this value plus 1.
    private static final int MAX_OP_N = 16;
    private static final int MAX_BYTES = 4;

    private CoinbaseHeight() {}

    /** Returns the script bytes that push the height. */
    public static byte[] write(int height) {
        if (height <= MAX_OP_N) {
            return new byte[] {(byte) (OP_N_BASE + height)};
        }
        int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(height)) / 8 + 1; // One bit is left free for the sign.
        byte[] push = new byte[bytes + 1];
        push[0] = (byte) bytes;
        for (int i = 0; i < bytes; i++) {
            push[i + 1] = (byte) ((long) height >>> (8 * i));
        }
        return push;
    }

    /** Returns the height at the start of a script, or {@link #NONE}. */
    public static int read(byte[] script) {
        int first = script.length == 0 ? 0 : script[0] & 0xff;
        if (first > OP_N_BASE && first <= OP_N_BASE + MAX_OP_N) {
            return first - OP_N_BASE;
        }
        if (first == 0 || first > MAX_BYTES || script.length <= first) {
            return NONE;
        }
        int height = 0;
        for (int i = first; i > 0; i--) {
            height = height << 8 | (script[i] & 0xff);
        }
        boolean isMinimal = height > MAX_OP_N && Arrays.equals(write(height), Arrays.copyOf(script, first + 1));
        return isMinimal ? height : NONE;
    }
}
