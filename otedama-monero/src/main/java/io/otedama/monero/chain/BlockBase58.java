package io.otedama.monero.chain;

import io.otedama.internal.Decoding;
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

    /** Decodes base58 text. A fault completes a sentence that starts with the text. */
    static Decoding<byte[]> decode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int from = 0; from < text.length(); from += BLOCK_CHARS) {
            int to = Math.min(text.length(), from + BLOCK_CHARS);
            long value = 0; // Unsigned.
            boolean overflows = false;
            for (int i = from; i < to; i++) {
                int digit = ALPHABET.indexOf(text.charAt(i));
                if (digit < 0) {
                    return Decoding.failed("has an invalid character at position " + (i + 1));
                }
                // Ten digits are below 2^59, so only the eleventh can overflow.
                overflows = i - from == BLOCK_CHARS - 1 && value > Long.divideUnsigned(-1L - digit, ALPHABET.length());
                value = value * ALPHABET.length() + digit;
            }
            int size = CHARS.indexOf(to - from);
            if (size < 0 || overflows || Long.SIZE - Long.numberOfLeadingZeros(value) > size * Byte.SIZE) {
                return Decoding.failed("is not valid base58");
            }
            for (int i = size - 1; i >= 0; i--) {
                bytes.write((int) (value >>> (i * Byte.SIZE)));
            }
        }
        return Decoding.of(bytes.toByteArray());
    }
}
