package io.otedama.monero.chain;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** Monero's base58: every eight bytes become eleven characters, and a shorter last block a fixed smaller number. */
final class BlockBase58 {
    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(ALPHABET.length());
    private static final int BLOCK_BYTES = 8;
    private static final int BLOCK_CHARS = 11;

    /** The number of characters of a block, indexed by its number of bytes. */
    private static final List<Integer> CHARS = List.of(0, 2, 3, 5, 6, 7, 9, 10, BLOCK_CHARS);

    private BlockBase58() {}

    static String encode(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (int from = 0; from < bytes.length; from += BLOCK_BYTES) {
            byte[] block = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + BLOCK_BYTES));
            BigInteger rest = new BigInteger(1, block);
            char[] digits = new char[CHARS.get(block.length)];
            for (int i = digits.length - 1; i >= 0; i--) {
                digits[i] = ALPHABET.charAt(rest.mod(BASE).intValue());
                rest = rest.divide(BASE);
            }
            text.append(digits);
        }
        return text.toString();
    }

    /**
     * Decodes base58 text.
     *
     * @throws IllegalArgumentException if it is invalid; the message completes a sentence that starts with the text
     */
    static byte[] decode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int from = 0; from < text.length(); from += BLOCK_CHARS) {
            int to = Math.min(text.length(), from + BLOCK_CHARS);
            BigInteger value = BigInteger.ZERO;
            for (int i = from; i < to; i++) {
                int digit = ALPHABET.indexOf(text.charAt(i));
                if (digit < 0) {
                    throw new IllegalArgumentException("has an invalid character at position " + (i + 1));
                }
                value = value.multiply(BASE).add(BigInteger.valueOf(digit));
            }
            int size = CHARS.indexOf(to - from);
            if (size < 0 || value.bitLength() > size * Byte.SIZE) {
                throw new IllegalArgumentException("is not valid base58");
            }
            for (int i = size - 1; i >= 0; i--) {
                bytes.write(value.shiftRight(i * Byte.SIZE).intValue());
            }
        }
        return bytes.toByteArray();
    }
}
