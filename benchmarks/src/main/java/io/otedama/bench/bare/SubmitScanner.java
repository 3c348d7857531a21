package io.otedama.bench.bare;

import io.otedama.stratum.v1.Ascii;
import java.util.Arrays;

/**
 * Parses {@code mining.submit} in exactly one layout and rejects any deviation. One instance per event loop; allocates
 * nothing.
 *
 * <pre>
 *   {"id":N,"method":"mining.submit","params":["worker","job, 8 hex","extranonce2","time, 8 hex","nonce, 8 hex"]}
 *                                                                                 optional: ,"bits, 8 hex"
 * </pre>
 */
final class SubmitScanner {
    private static final byte[] HEAD = Ascii.bytes("{\"id\":");
    private static final byte[] METHOD = Ascii.bytes(",\"method\":\"mining.submit\",\"params\":[\"");
    private static final byte[] SEPARATOR = Ascii.bytes("\",\"");
    private static final byte[] TAIL = Ascii.bytes("\"]}\n");
    private static final int MAX_ID_DIGITS = 18;
    private static final byte[] NIBBLES = nibbles();

    int idStart;
    int idEnd;
    int job;
    int time;
    int nonce;
    int versionBits;
    boolean hasVersionBits;

    private final int extranonce2Bytes;
    private byte[] bytes = new byte[0];
    private int position;
    private int end;
    private int lastNumber;

    SubmitScanner(int extranonce2Bytes) {
        this.extranonce2Bytes = extranonce2Bytes;
    }

    /**
     * Parses one submit line.
     *
     * @param to the end of the input, exclusive
     * @param coinbase receives extranonce2 at {@code offset}
     * @return the offset of the next line, or -1 if the input is not a complete submit in the expected layout
     */
    int scan(byte[] in, int from, int to, byte[] coinbase, int offset) {
        bytes = in;
        position = from;
        end = to;
        if (!consume(HEAD) || !scanId() || !consume(METHOD) || !skipWorker() || !consume(SEPARATOR) || !scanHex32()) {
            return -1;
        }
        job = lastNumber;
        return consume(SEPARATOR)
                        && scanExtranonce2(coinbase, offset)
                        && consume(SEPARATOR)
                        && scanTimeNonceAndVersion()
                        && consume(TAIL)
                ? position
                : -1;
    }

    private boolean scanTimeNonceAndVersion() {
        if (!scanHex32()) {
            return false;
        }
        time = lastNumber;
        if (!consume(SEPARATOR) || !scanHex32()) {
            return false;
        }
        nonce = lastNumber;
        hasVersionBits = position + 1 < end && bytes[position + 1] == SEPARATOR[1];
        if (hasVersionBits) {
            if (!consume(SEPARATOR) || !scanHex32()) {
                return false;
            }
            versionBits = lastNumber;
        }
        return true;
    }

    private boolean consume(byte[] literal) {
        int length = literal.length;
        if (end - position < length || !Arrays.equals(bytes, position, position + length, literal, 0, length)) {
            return false;
        }
        position += length;
        return true;
    }

    private boolean scanId() {
        idStart = position;
        while (position < end && bytes[position] >= '0' && bytes[position] <= '9') {
            position++;
        }
        idEnd = position;
        return idEnd > idStart && idEnd - idStart <= MAX_ID_DIGITS;
    }

    private boolean skipWorker() {
        while (position < end && bytes[position] != '"') {
            if (bytes[position] == '\\' || bytes[position] == '\n') {
                return false;
            }
            position++;
        }
        return position < end;
    }

    /** Parses eight hex digits into {@code lastNumber}; returns false if they are missing or invalid. */
    private boolean scanHex32() {
        if (end - position < 8) {
            return false;
        }
        int value = 0;
        int bad = 0;
        for (int i = 0; i < 8; i++) {
            int nibble = NIBBLES[bytes[position + i] & 0xff];
            bad |= nibble;
            value = value << 4 | nibble;
        }
        position += 8;
        lastNumber = value;
        return bad >= 0;
    }

    private boolean scanExtranonce2(byte[] coinbase, int offset) {
        int digits = 2 * extranonce2Bytes;
        if (end - position < digits) {
            return false;
        }
        int bad = 0;
        for (int i = 0; i < extranonce2Bytes; i++) {
            int high = NIBBLES[bytes[position + 2 * i] & 0xff];
            int low = NIBBLES[bytes[position + 2 * i + 1] & 0xff];
            bad |= high | low;
            coinbase[offset + i] = (byte) (high << 4 | low);
        }
        position += digits;
        return bad >= 0;
    }

    private static byte[] nibbles() {
        byte[] table = new byte[256];
        for (int c = 0; c < table.length; c++) {
            table[c] = (byte) Character.digit(c, 16);
        }
        return table;
    }
}
