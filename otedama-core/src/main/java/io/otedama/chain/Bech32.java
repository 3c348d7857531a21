package io.otedama.chain;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.Decoding;
import java.util.Arrays;
import java.util.Locale;

/**
 * The Bech32 (BIP 173) and Bech32m (BIP 350) encodings of segwit addresses. An address consists of a prefix, the
 * separator {@code 1} and a sequence of 5-bit digits, of which the last six are a checksum. The two encodings differ
 * only in one constant of the checksum.
 */
final class Bech32 {
    /** The maximum length that the checksum protects. */
    static final int MAX_CHARS = 90;

    static final String TOO_LONG = "it has more than " + MAX_CHARS + " characters";

    static final String CHARSET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    static final int CHECKSUM_DIGITS = 6;

    private static final long[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};

    private Bech32() {}

    /** The checksum variant of an address: Bech32 or Bech32m. */
    enum Variant {
        BECH32(1),
        BECH32M(0x2bc830a3);

        final int constant;

        Variant(int constant) {
            this.constant = constant;
        }
    }

    /**
     * A decoded text with a valid checksum.
     *
     * @param digits the 5-bit values between the separator and the checksum
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are short-lived and never compared.
    record Decoded(String prefix, byte[] digits, Variant variant) {}

    /** Decodes and verifies a printable ASCII text. A fault is phrased to complete a sentence about the text. */
    static Decoding<Decoded> decode(String text) {
        return text.length() > MAX_CHARS
                ? Decoding.failed(TOO_LONG)
                : lowerCase(text).then(Bech32::decodeLowerCase);
    }

    private static Decoding<Decoded> decodeLowerCase(String lower) {
        int separator = lower.lastIndexOf('1');
        return separator < 1
                ? Decoding.failed("it has no prefix that ends with '1'")
                : digits(lower, separator + 1).then(all -> verify(lower.substring(0, separator), all));
    }

    private static Decoding<Decoded> verify(String prefix, byte[] all) {
        if (all.length < CHECKSUM_DIGITS) {
            // The last '1' ends the prefix, so a stray one near the end leaves too few digits.
            return Decoding.failed(
                    prefix.contains("1") ? "it has a second '1', so a character was mistyped" : "it is too short");
        }
        int checksum = polymod(prefix, all);
        for (Variant variant : Variant.values()) {
            if (checksum == variant.constant) {
                return Decoding.of(new Decoded(prefix, Arrays.copyOf(all, all.length - CHECKSUM_DIGITS), variant));
            }
        }
        return Decoding.failed("its bech32 checksum is wrong, so a character was mistyped or lost");
    }

    /** Converts a printable ASCII text to lower case, and fails if it mixes upper and lower case. */
    static Decoding<String> lowerCase(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return text.equals(lower) || text.equals(text.toUpperCase(Locale.ROOT))
                ? Decoding.of(lower)
                : Decoding.failed("it mixes upper and lower case");
    }

    /** Encodes the digits with the prefix and a checksum. */
    static String encode(String prefix, byte[] digits, Variant variant) {
        byte[] padded = Arrays.copyOf(digits, digits.length + CHECKSUM_DIGITS);
        int checksum = polymod(prefix, padded) ^ variant.constant;
        return prefix + '1' + text(digits, checksum, CHECKSUM_DIGITS);
    }

    /** Encodes 5-bit digits as characters, followed by a checksum of {@code checksumDigits} digits. */
    static String text(byte[] digits, long checksum, int checksumDigits) {
        StringBuilder text = new StringBuilder();
        for (byte digit : digits) {
            text.append(CHARSET.charAt(digit));
        }
        for (int i = checksumDigits - 1; i >= 0; i--) {
            text.append(CHARSET.charAt((int) (checksum >>> (5 * i)) & 31));
        }
        return text.toString();
    }

    /** Converts 5-bit digits to bytes. Up to four leftover bits are padding and must be zero. */
    static Decoding<byte[]> toBytes(byte[] digits, int from) {
        byte[] out = new byte[(digits.length - from) * 5 / 8];
        int accumulator = 0;
        int bits = 0;
        int size = 0;
        for (int i = from; i < digits.length; i++) {
            accumulator = (accumulator << 5 | digits[i]) & 0xfff;
            bits += 5;
            if (bits >= 8) {
                bits -= 8;
                out[size++] = (byte) (accumulator >>> bits);
            }
        }
        return bits <= 4 && (accumulator & ((1 << bits) - 1)) == 0
                ? Decoding.of(out)
                : Decoding.failed("its padding bits are not zero, or there are too many of them");
    }

    /** Converts bytes to 5-bit digits, padding the last with zeros; the inverse of {@link #toBytes}. */
    static byte[] toDigits(byte[] bytes) {
        byte[] out = new byte[(bytes.length * 8 + 4) / 5];
        for (int i = 0; i < out.length; i++) {
            int bitOffset = 5 * i;
            int next = bitOffset / 8 + 1 < bytes.length ? bytes[bitOffset / 8 + 1] & 0xff : 0;
            int twoBytes = (bytes[bitOffset / 8] & 0xff) << 8 | next;
            out[i] = (byte) (twoBytes >>> (11 - bitOffset % 8) & 31);
        }
        return out;
    }

    /** Computes the checksum polynomial's remainder over the prefix and all digits, including the checksum digits. */
    static int polymod(String prefix, byte[] digits) {
        byte[] upper = new byte[prefix.length() + 1]; // The extra byte is the zero separator.
        for (int i = 0; i < prefix.length(); i++) {
            upper[i] = (byte) (prefix.charAt(i) >>> 5);
        }
        return (int) remainder(ByteArrays.concat(upper, lowerBits(prefix), digits), GENERATOR, CHECKSUM_DIGITS);
    }

    /** Returns the low five bits of each character. */
    static byte[] lowerBits(String prefix) {
        byte[] lower = new byte[prefix.length()];
        for (int i = 0; i < lower.length; i++) {
            lower[i] = (byte) (prefix.charAt(i) & 31);
        }
        return lower;
    }

    /** Computes the BCH remainder of the digits for the given generator and checksum length. */
    static long remainder(byte[] digits, long[] generator, int checksumDigits) {
        int shift = 5 * (checksumDigits - 1);
        long remainder = 1;
        for (byte digit : digits) {
            long top = remainder >>> shift;
            remainder = (remainder & ((1L << shift) - 1)) << 5 ^ digit;
            for (int i = 0; i < generator.length; i++) {
                remainder ^= (top >>> i & 1) * generator[i];
            }
        }
        return remainder;
    }

    /** Decodes the characters from index {@code from} into 5-bit digits. A fault names the first invalid character. */
    static Decoding<byte[]> digits(String lower, int from) {
        byte[] out = new byte[lower.length() - from];
        for (int i = 0; i < out.length; i++) {
            char c = lower.charAt(from + i);
            int digit = CHARSET.indexOf(c);
            if (digit < 0) {
                return Decoding.failed("character " + (from + i + 1) + ", '" + c + "', does not occur in bech32");
            }
            out[i] = (byte) digit;
        }
        return Decoding.of(out);
    }
}
