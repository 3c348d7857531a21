package io.otedama.pow;

/** The ECHO-512 hash function, an AES-like construction on 128-bit words, used in X11 and Qubit. Not thread-safe. */
final class Echo512 extends PaddedHash {
    private static final int ROUNDS = 10;

    /** The length of the chaining value in 32-bit words, which is also that of a message block. */
    private static final int HALF = 32;

    private final int[] chain = new int[HALF];
    private final int[] w = new int[2 * HALF];
    private final int[] next = new int[2 * HALF];

    Echo512() {
        super(128, 0x80, 18);
    }

    @Override
    void reset() {
        for (int i = 0; i < HALF; i++) {
            chain[i] = i % 4 == 0 ? 8 * BYTES : 0;
        }
    }

    @Override
    void compress(byte[] block, long bits) {
        System.arraycopy(chain, 0, w, 0, HALF);
        for (int i = 0; i < HALF; i++) {
            int word = (int) INTS.get(block, Integer.BYTES * i);
            w[HALF + i] = word;
            chain[i] ^= word;
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < 16; i++) {
                encrypt(i, bits + 16L * round + i);
            }
            for (int column = 0; column < 16; column += 4) {
                for (int i = 0; i < 4; i++) {
                    mix(column, i);
                }
            }
        }
        for (int i = 0; i < HALF; i++) {
            chain[i] ^= w[i] ^ w[HALF + i];
        }
    }

    /**
     * Applies two AES rounds to a word, the first keyed with the counter, and stores it at its shifted position in the
     * next state.
     */
    private void encrypt(int word, long key) {
        int offset = 4 * word;
        int a = AesRound.column(w[offset], w[offset + 1], w[offset + 2], w[offset + 3]) ^ (int) key;
        int b = AesRound.column(w[offset + 1], w[offset + 2], w[offset + 3], w[offset]) ^ (int) (key >>> 32);
        int c = AesRound.column(w[offset + 2], w[offset + 3], w[offset], w[offset + 1]);
        int d = AesRound.column(w[offset + 3], w[offset], w[offset + 1], w[offset + 2]);
        int targetOffset = 4 * (word - 4 * (word % 4) & 15);
        next[targetOffset] = AesRound.column(a, b, c, d);
        next[targetOffset + 1] = AesRound.column(b, c, d, a);
        next[targetOffset + 2] = AesRound.column(c, d, a, b);
        next[targetOffset + 3] = AesRound.column(d, a, b, c);
    }

    /** Applies MixColumns to four bytes of each of a column's words at once. */
    private void mix(int column, int part) {
        int offset = 4 * column + part;
        int a = next[offset];
        int b = next[offset + 4];
        int c = next[offset + 8];
        int d = next[offset + 12];
        int all = a ^ b ^ c ^ d;
        w[offset] = a ^ all ^ xtime(a ^ b);
        w[offset + 4] = b ^ all ^ xtime(b ^ c);
        w[offset + 8] = c ^ all ^ xtime(c ^ d);
        w[offset + 12] = d ^ all ^ xtime(d ^ a);
    }

    private static int xtime(int bytes) {
        return (bytes & 0x7f7f7f7f) << 1 ^ (bytes >>> 7 & 0x01010101) * 0x1b;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        last[111] = 2; // The digest size, 512, as two little-endian bytes.
        LONGS.set(last, 112, length);
        compress(last, bits);
        for (int i = 0; i < BYTES / Integer.BYTES; i++) {
            INTS.set(out, Integer.BYTES * i, chain[i]);
        }
    }
}
