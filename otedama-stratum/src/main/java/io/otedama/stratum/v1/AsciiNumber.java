package io.otedama.stratum.v1;

import java.util.HexFormat;

/** Numbers as ASCII bytes, without allocating. */
final class AsciiNumber {
    /** By byte. The digits of a nonce are random, so the processor would guess a third of all comparisons wrong. */
    private static final byte[] HEX_DIGITS = new byte[256];

    static {
        for (int c = 0; c < HEX_DIGITS.length; c++) {
            HEX_DIGITS[c] = (byte) (HexFormat.isHexDigit(c) ? HexFormat.fromHexDigit(c) : -1);
        }
    }

    private AsciiNumber() {}

    /**
     * Writes a decimal number.
     *
     * @param value greater than {@code Long.MIN_VALUE}
     * @return the position after it
     */
    static int write(long value, byte[] target, int at) {
        int start = at;
        long rest = value;
        if (rest < 0) {
            target[start++] = '-';
            rest = -rest;
        }
        int digits = digits(rest);
        for (int i = start + digits - 1; i >= start; i--) {
            target[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return start + digits;
    }

    /** Value of a hex digit in either case, -1 when it is none. */
    static int hexDigit(byte c) {
        return HEX_DIGITS[c & 0xff];
    }

    private static int digits(long value) {
        int digits = 1;
        for (long rest = value / 10; rest != 0; rest /= 10) {
            digits++;
        }
        return digits;
    }
}
