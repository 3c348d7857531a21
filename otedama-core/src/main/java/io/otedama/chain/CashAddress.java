package io.otedama.chain;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.Decoding;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Encodes and decodes CashAddr, the address format of Bitcoin Cash: a prefix, a colon and base-32 digits that hold a
 * version byte and a key or script hash. The last eight digits are a checksum, which covers the prefix even if it is
 * omitted.
 */
final class CashAddress {
    private static final int HASH_BYTES = 20;
    private static final int CHECKSUM_DIGITS = 8;

    /** The maximum that the format allows. Only 20-byte hashes are supported here. */
    private static final int MAX_DIGITS = 112;

    private static final int TYPE_SHIFT = 3;
    private static final int SIZE_BITS = 7;

    /** The type offset of token-aware addresses, which have the same script as plain ones. */
    private static final int TOKEN_AWARE = 2;

    private static final long[] GENERATOR = {0x98f2bc8e61L, 0x79b76d99e2L, 0xf33e5fb3c4L, 0xae2eabe2a8L, 0x1e4f43e470L};

    private static final Pattern WITHOUT_PREFIX = Pattern.compile("[qpzr][" + Bech32.CHARSET + "]{41}");

    private CashAddress() {}

    /** Returns whether a text looks like a CashAddr address of that network, valid or not. */
    static boolean resembles(String lower, Network network) {
        String prefix = network.rules().cashaddrPrefix();
        return !prefix.isEmpty()
                && (lower.indexOf(':') >= 0 || WITHOUT_PREFIX.matcher(lower).matches());
    }

    static boolean isValid(String text, Network network) {
        String prefix = network.rules().cashaddrPrefix();
        return !prefix.isEmpty() && decode(text, prefix).value().isPresent();
    }

    /**
     * Decodes an address to a type byte (0 for a key hash, 1 for a script hash) followed by the hash. A fault is phrased to
     * complete a sentence about the text.
     */
    static Decoding<byte[]> decode(String text, String prefix) {
        return Bech32.lowerCase(text)
                .then(lower -> digitsAfter(prefix, lower))
                .then(digits -> payloadOf(prefix, digits))
                .then(CashAddress::withPlainType);
    }

    private static Decoding<byte[]> digitsAfter(String prefix, String lower) {
        int colon = lower.indexOf(':');
        return colon < 0 || lower.substring(0, colon).equals(prefix)
                ? Bech32.digits(lower, colon + 1)
                : Decoding.failed("its prefix is '" + lower.substring(0, colon) + "'");
    }

    private static Decoding<byte[]> payloadOf(String prefix, byte[] digits) {
        if (digits.length <= CHECKSUM_DIGITS || digits.length > MAX_DIGITS) {
            return Decoding.failed("it has the wrong length");
        }
        return checksum(prefix, digits) == 0
                ? Bech32.toBytes(Arrays.copyOf(digits, digits.length - CHECKSUM_DIGITS), 0)
                : Decoding.failed("its checksum is wrong, so a character was mistyped or lost");
    }

    private static Decoding<byte[]> withPlainType(byte[] payload) {
        int type = payload.length == 1 + HASH_BYTES && (payload[0] & SIZE_BITS) == 0 ? payload[0] >> TYPE_SHIFT : -1;
        if (type < 0 || type > TOKEN_AWARE + 1) {
            return Decoding.failed("its address type is not supported: use a P2PKH or 20-byte P2SH address");
        }
        payload[0] = (byte) (type % TOKEN_AWARE);
        return Decoding.of(payload);
    }

    /** Encodes an address without its prefix, as miners use it in a worker name. */
    static String encode(String prefix, boolean isP2sh, byte[] hash) {
        byte[] payload = ByteArrays.concat(new byte[] {(byte) (isP2sh ? 1 << TYPE_SHIFT : 0)}, hash);
        byte[] data = Bech32.toDigits(payload);
        return Bech32.text(data, checksum(prefix, Arrays.copyOf(data, data.length + CHECKSUM_DIGITS)), CHECKSUM_DIGITS);
    }

    /**
     * Computes the checksum polynomial: 0 if the digits end in a valid checksum, or the checksum itself if they end in
     * zeros.
     */
    private static long checksum(String prefix, byte[] digits) {
        byte[] covered = ByteArrays.concat(Bech32.lowerBits(prefix), new byte[1], digits);
        return Bech32.remainder(covered, GENERATOR, CHECKSUM_DIGITS) ^ 1;
    }
}
