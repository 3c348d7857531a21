package io.otedama.chain;

import java.util.HexFormat;

/** Hexadecimal text and bytes. Lower case on output, either case on input. */
public final class Hex {
    private static final HexFormat FORMAT = HexFormat.of();

    private Hex() {}

    /** Encodes bytes as two lower-case digits each. */
    public static String encode(byte[] bytes) {
        return FORMAT.formatHex(bytes);
    }

    /** Encodes the bytes from index {@code from}, inclusive, to {@code to}, exclusive. */
    public static String encode(byte[] bytes, int from, int to) {
        return FORMAT.formatHex(bytes, from, to);
    }

    /**
     * Encodes a value as eight lower-case digits, zero-padded and big-endian, as Stratum V1 writes version, nbits,
     * ntime and nonce.
     */
    public static String encode8(int value) {
        return FORMAT.toHexDigits(value);
    }

    /**
     * Decodes hex digits in either case.
     *
     * @throws IllegalArgumentException if the text has an odd length or a character that is not a hex digit
     */
    public static byte[] decode(CharSequence hex) {
        return FORMAT.parseHex(hex);
    }

    /** Returns a copy of {@code bytes} in reverse order. */
    public static byte[] reversed(byte[] bytes) {
        byte[] out = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            out[i] = bytes[bytes.length - 1 - i];
        }
        return out;
    }
}
