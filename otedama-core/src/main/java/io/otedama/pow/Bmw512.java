package io.otedama.pow;

/** The Blue Midnight Wish hash function with 512-bit output, used in X11. Not thread-safe. */
final class Bmw512 extends PaddedHash {
    private static final int WORDS = 16;

    /**
     * The base of the constant chaining value of the final compression, which takes the previous chaining value as its
     * message.
     */
    private static final long FINAL_CHAIN_BASE = 0xaaaaaaaaaaaaaaa0L;

    /** The word indexes in each of the first sums. A negative index subtracts the word, and -16 stands for word 0. */
    private static final int[][] SUMS = {
        {5, -7, 10, 13, 14}, {6, -8, 11, 14, -15}, {0, 7, 9, -12, 15}, {0, -1, 8, -10, 13},
        {1, 2, 9, -11, -14}, {3, -2, 10, -12, 15}, {4, -16, -3, -11, 13}, {1, -4, -5, -12, -14},
        {2, -5, -6, 13, -15}, {0, -3, 6, -7, 14}, {8, -1, -4, -7, 15}, {8, -16, -2, -5, 9},
        {1, 3, -6, -9, 10}, {2, 4, 7, 10, 11}, {3, -5, 8, -11, -12}, {12, -4, -6, -9, 13}
    };

    /** The right shift, the left shift and the two rotations of the functions s0 to s3. */
    private static final int[][] SHIFTS = {{1, 3, 4, 37}, {1, 2, 13, 43}, {2, 1, 19, 53}, {2, 2, 28, 59}};

    private static final int[] ROTATIONS = {5, 11, 27, 32, 37, 43, 53};

    private final long[] chain = new long[WORDS];
    private final long[] m = new long[WORDS];
    private final long[] q = new long[2 * WORDS];

    Bmw512() {
        super(128, 0x80, 8);
    }

    @Override
    void reset() {
        for (int i = 0; i < WORDS; i++) {
            chain[i] = 0x8081828384858687L + i * 0x0808080808080808L;
        }
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < WORDS; i++) {
            m[i] = (long) LONGS.get(block, Long.BYTES * i);
        }
        compress();
    }

    private void compress() {
        for (int i = 0; i < WORDS; i++) {
            long sum = 0;
            for (int term : SUMS[i]) {
                int word = Math.abs(term) % WORDS;
                long value = m[word] ^ chain[word];
                sum += term < 0 ? -value : value;
            }
            q[i] = (i % 5 == 4 ? sum >>> 1 ^ sum : sFunction(i % 5, sum)) + chain[(i + 1) % WORDS];
        }
        for (int i = WORDS; i < 2 * WORDS; i++) {
            q[i] = (i < 18 ? expand1(i) : expand2(i)) + addElement(i - WORDS);
        }
        fold();
    }

    private static long sFunction(int function, long x) {
        int[] shifts = SHIFTS[function];
        return x >>> shifts[0] ^ x << shifts[1] ^ Long.rotateLeft(x, shifts[2]) ^ Long.rotateLeft(x, shifts[3]);
    }

    private long expand1(int i) {
        long sum = 0;
        for (int j = 0; j < WORDS; j++) {
            sum += sFunction((j + 1) % 4, q[i - WORDS + j]);
        }
        return sum;
    }

    private long expand2(int i) {
        long last = q[i - 1];
        long lastButOne = q[i - 2];
        long sum = (lastButOne >>> 1 ^ lastButOne) + (last >>> 2 ^ last);
        for (int j = 0; j < ROTATIONS.length; j++) {
            sum += q[i - WORDS + 2 * j] + Long.rotateLeft(q[i - WORDS + 2 * j + 1], ROTATIONS[j]);
        }
        return sum;
    }

    private long addElement(int i) {
        long sum = rotatedMessageWord(i)
                + rotatedMessageWord(i + 3)
                - rotatedMessageWord(i + 10)
                + (i + WORDS) * 0x0555555555555555L;
        return sum ^ chain[(i + 7) % WORDS];
    }

    private long rotatedMessageWord(int i) {
        return Long.rotateLeft(m[i % WORDS], i % WORDS + 1);
    }

    private void fold() {
        long low = 0;
        for (int i = 16; i < 24; i++) {
            low ^= q[i];
        }
        long high = low;
        for (int i = 24; i < 32; i++) {
            high ^= q[i];
        }
        chain[0] = (high << 5 ^ q[16] >>> 5 ^ m[0]) + (low ^ q[24] ^ q[0]);
        chain[1] = (high >>> 7 ^ q[17] << 8 ^ m[1]) + (low ^ q[25] ^ q[1]);
        chain[2] = (high >>> 5 ^ q[18] << 5 ^ m[2]) + (low ^ q[26] ^ q[2]);
        chain[3] = (high >>> 1 ^ q[19] << 5 ^ m[3]) + (low ^ q[27] ^ q[3]);
        chain[4] = (high >>> 3 ^ q[20] ^ m[4]) + (low ^ q[28] ^ q[4]);
        chain[5] = (high << 6 ^ q[21] >>> 6 ^ m[5]) + (low ^ q[29] ^ q[5]);
        chain[6] = (high >>> 4 ^ q[22] << 6 ^ m[6]) + (low ^ q[30] ^ q[6]);
        chain[7] = (high >>> 11 ^ q[23] << 2 ^ m[7]) + (low ^ q[31] ^ q[7]);
        chain[8] = Long.rotateLeft(chain[4], 9) + (high ^ q[24] ^ m[8]) + (low << 8 ^ q[23] ^ q[8]);
        chain[9] = Long.rotateLeft(chain[5], 10) + (high ^ q[25] ^ m[9]) + (low >>> 6 ^ q[16] ^ q[9]);
        chain[10] = Long.rotateLeft(chain[6], 11) + (high ^ q[26] ^ m[10]) + (low << 6 ^ q[17] ^ q[10]);
        chain[11] = Long.rotateLeft(chain[7], 12) + (high ^ q[27] ^ m[11]) + (low << 4 ^ q[18] ^ q[11]);
        chain[12] = Long.rotateLeft(chain[0], 13) + (high ^ q[28] ^ m[12]) + (low >>> 3 ^ q[19] ^ q[12]);
        chain[13] = Long.rotateLeft(chain[1], 14) + (high ^ q[29] ^ m[13]) + (low >>> 4 ^ q[20] ^ q[13]);
        chain[14] = Long.rotateLeft(chain[2], 15) + (high ^ q[30] ^ m[14]) + (low >>> 7 ^ q[21] ^ q[14]);
        chain[15] = Long.rotateLeft(chain[3], 16) + (high ^ q[31] ^ m[15]) + (low >>> 2 ^ q[22] ^ q[15]);
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        LONGS.set(last, 120, length);
        compress(last, bits);
        System.arraycopy(chain, 0, m, 0, WORDS);
        for (int i = 0; i < WORDS; i++) {
            chain[i] = FINAL_CHAIN_BASE + i;
        }
        compress();
        for (int i = 0; i < 8; i++) {
            LONGS.set(out, Long.BYTES * i, chain[8 + i]);
        }
    }
}
