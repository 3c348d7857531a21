package io.otedama.stratum.v1;

import java.util.Arrays;

/**
 * Recognises a {@code mining.submit} line in the shapes that miners send and finds its parts without allocating: keys in
 * any order, any white space, an id that is an integer or a string. It is deliberately narrower than JSON: whatever it
 * does not know (escapes, other types, repeated keys, more parameters, another method) it leaves to {@link
 * V1RequestParser}, and what it accepts the parser accepts with the same result. One per event loop.
 */
final class SubmitScanner {
    private static final byte[] SUBMIT = Ascii.bytes("mining.submit");
    private static final byte[] ID = Ascii.bytes("id");
    private static final byte[] METHOD = Ascii.bytes("method");
    private static final byte[] PARAMS = Ascii.bytes("params");
    private static final byte[] NULL = Ascii.bytes("null");

    private static final int SEEN_ID = 1;
    private static final int SEEN_METHOD = 2;
    private static final int SEEN_PARAMS = 4;

    private final int maxIdBytes;
    private byte[] line = new byte[0];
    private int length;
    private int position;
    private int seenKeys;

    SubmitScanner(int maxIdBytes) {
        this.maxIdBytes = maxIdBytes;
    }

    /**
     * Scans one line.
     *
     * @return true if it is a submit, in which case {@code id} and {@code fields} locate its parts; if false, they are
     *     undefined and the line must go to the general parser
     */
    boolean scan(byte[] bytes, int size, RequestId id, SubmitFields fields) {
        line = bytes;
        length = size;
        position = 0;
        seenKeys = 0;
        id.clear();
        fields.clear(bytes);
        if (!consume('{')) {
            return false;
        }
        do {
            if (!scanMember(id, fields)) {
                return false;
            }
        } while (consume(','));
        if (!consume('}')) {
            return false;
        }
        skipSpace();
        return position == length && (seenKeys & (SEEN_METHOD | SEEN_PARAMS)) == (SEEN_METHOD | SEEN_PARAMS);
    }

    private boolean scanMember(RequestId id, SubmitFields fields) {
        int key = scanString();
        int keyEnd = position - 1;
        if (key < 0 || !consume(':')) {
            return false;
        }
        if (rangeEquals(key, keyEnd, PARAMS)) {
            return markSeen(SEEN_PARAMS) && scanParams(fields);
        }
        if (rangeEquals(key, keyEnd, ID)) {
            return markSeen(SEEN_ID) && scanId(id);
        }
        int value = scanString();
        if (rangeEquals(key, keyEnd, METHOD)) {
            return markSeen(SEEN_METHOD) && value >= 0 && rangeEquals(value, position - 1, SUBMIT);
        }
        return value >= 0;
    }

    private boolean markSeen(int bit) {
        boolean first = (seenKeys & bit) == 0;
        seenKeys |= bit;
        return first;
    }

    private boolean scanParams(SubmitFields fields) {
        if (!consume('[')) {
            return false;
        }
        do {
            int start = scanString();
            if (start < 0 || fields.count == SubmitFields.MAX_PARAMS) {
                return false;
            }
            fields.add(start, position - 1);
        } while (consume(','));
        return consume(']') && fields.count >= SubmitFields.MIN_PARAMS;
    }

    private boolean scanId(RequestId id) {
        skipSpace();
        int start = position;
        if (position < length && line[position] == '"') {
            if (scanString() < 0) {
                return false;
            }
        } else if (position < length && line[position] == 'n') {
            position = Math.min(length, position + NULL.length);
            return rangeEquals(start, position, NULL);
        } else if (!scanInteger()) {
            return false;
        }
        if (position - start > maxIdBytes) {
            return false;
        }
        id.set(line, start, position);
        return true;
    }

    private boolean scanInteger() {
        int start = position;
        if (position < length && line[position] == '-') {
            position++;
        }
        int first = position;
        while (position < length && line[position] >= '0' && line[position] <= '9') {
            position++;
        }
        boolean terminated = position < length
                && (line[position] == ',' || line[position] == '}' || line[position] == ' ' || line[position] == '\t');
        boolean leadingZero = position - first > 1 && line[first] == '0';
        return terminated && position > first && !leadingZero && position - start <= RequestId.MAX_PLAIN_DIGITS + 1;
    }

    /**
     * Scans a string of printable ASCII without escapes, leaving {@code position} after the closing quote.
     *
     * @return the offset of its text, or -1 if there is no such string
     */
    private int scanString() {
        if (!consume('"')) {
            return -1;
        }
        int start = position;
        while (position < length) {
            byte c = line[position++];
            if (c == '"') {
                return start;
            }
            if (c < ' ' || c == '\\') {
                return -1;
            }
        }
        return -1;
    }

    private boolean consume(char expected) {
        skipSpace();
        if (position < length && line[position] == expected) {
            position++;
            return true;
        }
        return false;
    }

    private void skipSpace() {
        while (position < length && (line[position] == ' ' || line[position] == '\t')) {
            position++;
        }
    }

    private boolean rangeEquals(int start, int end, byte[] word) {
        return Arrays.equals(line, start, end, word, 0, word.length);
    }
}
