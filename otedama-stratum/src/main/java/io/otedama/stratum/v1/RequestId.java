package io.otedama.stratum.v1;

/**
 * The position of a request's id within its line, and its value if it is an integer. Each event loop reuses one
 * instance.
 *
 * <p>A <em>plain</em> id is an integer of at most {@value #MAX_PLAIN_DIGITS} digits that reads back exactly as it was
 * written. Any other id (a string, a fraction or a larger number) is <em>opaque</em> and is echoed byte by byte.
 */
final class RequestId {
    static final int MAX_PLAIN_DIGITS = 18;

    /**
     * The value of a plain id. {@link IdTable#NO_ID} if the id is missing or null, which marks a notification that
     * expects no response.
     */
    long value = IdTable.NO_ID;

    boolean opaque;
    int from;
    int to;

    void clear() {
        value = IdTable.NO_ID;
        opaque = false;
    }

    /** Reads the id, a JSON number or string, from the range [start, end) of the line. */
    void set(byte[] line, int start, int end) {
        from = start;
        to = end;
        opaque = !isPlain(line);
    }

    private boolean isPlain(byte[] line) {
        boolean negative = line[from] == '-';
        int first = negative ? from + 1 : from;
        int digits = to - first;
        if (digits < 1 || digits > MAX_PLAIN_DIGITS || (line[first] == '0' && (digits > 1 || negative))) {
            return false;
        }
        long v = 0;
        for (int i = first; i < to; i++) {
            int digit = line[i] - '0';
            if (digit < 0 || digit > 9) {
                return false;
            }
            v = v * 10 + digit;
        }
        value = negative ? -v : v;
        return true;
    }
}
