package io.otedama.chain;

import io.otedama.annotation.Internal;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Decoding;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * The Base58Check encoding of legacy addresses. The bytes are written as a number in base 58, most significant digit
 * first, with one leading {@code 1} for each leading zero byte. The last four bytes are a checksum: the start of the
 * double SHA-256 of the preceding bytes (Bitcoin Core, base58.cpp).
 */
@Internal
public final class Base58 {
    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(ALPHABET.length());
    private static final int CHECKSUM_BYTES = 4;

    /** Decoding takes this many digits at a time, because {@link BigInteger} arithmetic dominates a large payout run. */
    private static final int DIGITS_PER_LONG = 10;

    private Base58() {}

    /**
     * Decodes the text, verifies its checksum and returns the payload. The time is quadratic in the length, so callers
     * must limit it.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static byte[] decodeChecked(String text) {
        return payloadOf(text).orElseThrow();
    }

    /** Like {@link #decodeChecked}, without an exception. */
    static Decoding<byte[]> payloadOf(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (ALPHABET.indexOf(text.charAt(i)) < 0) {
                return Decoding.failed("character " + (i + 1) + ", '" + text.charAt(i) + "', does not occur in base58");
            }
        }
        byte[] all = decode(text);
        if (all.length < CHECKSUM_BYTES) {
            return Decoding.failed("it is too short");
        }
        int size = all.length - CHECKSUM_BYTES;
        byte[] payload = Arrays.copyOf(all, size);
        byte[] hash = Sha256d.of(payload).toBytes();
        return Arrays.equals(all, size, all.length, hash, 0, CHECKSUM_BYTES)
                ? Decoding.of(payload)
                : Decoding.failed("its base58 checksum is wrong, so a character was mistyped or lost");
    }

    /** Encodes the payload with its checksum; the inverse of {@link #decodeChecked}. */
    public static String encodeChecked(byte[] payload) {
        byte[] all = Arrays.copyOf(payload, payload.length + CHECKSUM_BYTES);
        System.arraycopy(Sha256d.of(payload).toBytes(), 0, all, payload.length, CHECKSUM_BYTES);
        StringBuilder text = new StringBuilder();

        for (BigInteger rest = new BigInteger(1, all); rest.signum() > 0; rest = rest.divide(BASE)) {
            text.append(ALPHABET.charAt(rest.mod(BASE).intValue()));
        }
        for (int i = 0; i < all.length && all[i] == 0; i++) {
            text.append(ALPHABET.charAt(0));
        }
        return text.reverse().toString();
    }

    private static byte[] decode(String text) {
        BigInteger number = BigInteger.ZERO;
        for (int start = 0; start < text.length(); start += DIGITS_PER_LONG) {
            long group = 0;
            long scale = 1;
            for (int i = start; i < Math.min(start + DIGITS_PER_LONG, text.length()); i++) {
                group = group * ALPHABET.length() + ALPHABET.indexOf(text.charAt(i));
                scale *= ALPHABET.length();
            }
            number = number.multiply(BigInteger.valueOf(scale)).add(BigInteger.valueOf(group));
        }
        int zeros = 0;
        while (zeros < text.length() && text.charAt(zeros) == '1') {
            zeros++;
        }
        byte[] signed = number.toByteArray();
        return ByteArrays.concat(new byte[zeros], Arrays.copyOfRange(signed, signed[0] == 0 ? 1 : 0, signed.length));
    }
}
