package io.otedama.stratum.v1;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.agrona.AsciiEncoding;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes Stratum V1 text and numbers as pure ASCII, which is what firmware expects. */
public final class Ascii {
    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    /**
     * Hex digit values, indexed by byte. The digits of a nonce are random, so comparisons would cause a branch
     * misprediction a third of the time.
     */
    private static final byte[] HEX_DIGITS = new byte[256];

    static {
        for (int c = 0; c < HEX_DIGITS.length; c++) {
            HEX_DIGITS[c] = (byte) (HexFormat.isHexDigit(c) ? HexFormat.fromHexDigit(c) : -1);
        }
    }

    private Ascii() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Serializes JSON on one line. */
    public static String json(JsonNode node) {
        try {
            return MAPPER.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("unexpected failure to serialize an in-memory JSON tree", e);
        }
    }

    /**
     * Writes a decimal number, without allocating.
     *
     * @param value greater than {@code Long.MIN_VALUE}
     * @return the position after it
     */
    static int writeDecimal(long value, byte[] target, int offset) {
        int start = offset;
        long rest = value;
        if (rest < 0) {
            target[start++] = '-';
            rest = -rest;
        }
        int digits = AsciiEncoding.digitCount(rest);
        for (int i = start + digits - 1; i >= start; i--) {
            target[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return start + digits;
    }

    /** Parses one to eight hex digits. Returns null for any other text. */
    public static @Nullable Integer hexWord(String text) {
        boolean valid = !text.isEmpty()
                && text.length() <= 2 * Integer.BYTES
                && text.chars().allMatch(HexFormat::isHexDigit);
        return valid ? HexFormat.fromHexDigits(text) : null;
    }

    /** Returns the value of a hex digit in either case, or -1 for any other byte. */
    static int hexDigit(byte c) {
        return HEX_DIGITS[c & 0xff];
    }
}
