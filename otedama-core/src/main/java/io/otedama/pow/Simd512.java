package io.otedama.pow;

/** The SIMD-512 hash function, a SHA-3 candidate used in X11 and Qubit. Not thread-safe. */
final class Simd512 extends PaddedHash {
    private static final int MODULUS = 257;
    private static final int POINTS = 256;
    private static final int STEPS = 32;

    private static final int[] IV = {
        0x0BA16B95, 0x72F999AD, 0x9FECC2AE, 0xBA3264FC, 0x5E894929, 0x8E9F30E5, 0x2F1DAA37, 0xF0F2C558,
        0xAC506643, 0xA90635A5, 0xE25B878B, 0xAAB7878F, 0x88817F7A, 0x0A02892B, 0x559A7550, 0x598F657E,
        0x7EEF60A1, 0x6B70E3E8, 0x9C1714D1, 0xB958E2A8, 0xAB02675E, 0xED1C014F, 0xCD8D65BB, 0xFDB7A257,
        0x09254899, 0xD699C7BC, 0x9019B6DC, 0x2B9022E4, 0x8FA14956, 0x21BF9BD3, 0xB94D0943, 0x6FFDDC22
    };

    /** Selects the eight words of the expanded message for each step. */
    private static final int[] ORDER = {
        4, 6, 0, 2, 7, 5, 3, 1, 15, 11, 12, 8, 9, 13, 10, 14,
        17, 18, 23, 20, 22, 21, 16, 19, 30, 24, 25, 31, 27, 29, 28, 26
    };

    private static final int[][] ROTATIONS = {{3, 23, 17, 27}, {28, 19, 22, 7}, {29, 9, 15, 5}, {4, 13, 10, 25}};

    /** The XOR constants that define the word permutation of each step. */
    private static final int[] NEIGHBOURS = {1, 6, 2, 3, 5, 7, 4};

    /** The powers of 41, which generates the multiplicative group modulo 257. */
    private static final int[] POWERS = new int[POINTS];

    private static final int[] TWEAK = new int[POINTS];
    private static final int[] FINAL_TWEAK = new int[POINTS];

    private final int[] chain = new int[STEPS];
    private final int[][] state = new int[4][8];
    private final int[] y = new int[POINTS];
    private final int[] w = new int[8];

    static {
        int power = 1;
        for (int i = 0; i < POINTS; i++) {
            POWERS[i] = power;
            power = power * 41 % MODULUS;
        }
        for (int i = 0; i < POINTS; i++) {
            TWEAK[i] = POWERS[-i & 255];
            FINAL_TWEAK[i] = TWEAK[i] + POWERS[-3 * i & 255];
        }
    }

    Simd512() {
        super(128, 0, 127);
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, chain, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        compress(block, TWEAK);
    }

    private void compress(byte[] block, int[] tweak) {
        transform(block);
        for (int i = 0; i < POINTS; i++) {
            int value = (y[i] + tweak[i]) % MODULUS;
            y[i] = value > 128 ? value - MODULUS : value;
        }
        for (int i = 0; i < chain.length; i++) {
            state[i / 8][i % 8] = chain[i] ^ (int) INTS.get(block, Integer.BYTES * i);
        }
        for (int step = 0; step < STEPS; step++) {
            expand(ORDER[step]);
            step(step, ROTATIONS[step / 8]);
        }
        for (int i = 0; i < 4; i++) {
            System.arraycopy(chain, 8 * i, w, 0, w.length);
            step(STEPS + i, ROTATIONS[3]);
        }
        for (int i = 0; i < chain.length; i++) {
            chain[i] = state[i / 8][i % 8];
        }
    }

    /** Computes the number-theoretic transform (an FFT modulo 257) of the block's bytes, padded with as many zeros. */
    private void transform(byte[] block) {
        for (int i = 0; i < POINTS / 2; i++) {
            int value = block[i] & 0xff;
            int index = Integer.reverse(i) >>> 24;
            y[index] = value;
            y[index + 1] = value; // The other input of the first butterfly is zero.
        }
        for (int level = 1; level < 8; level++) {
            int half = 1 << level;
            for (int i = 0; i < POINTS / 2; i++) {
                int power = i & half - 1;
                int offset = 2 * i - power;
                int first = y[offset];
                int second = y[offset + half] * POWERS[power << (7 - level)] % MODULUS;
                y[offset] = first + second;
                y[offset + half] = first + MODULUS - second;
            }
        }
    }

    private void expand(int words) {
        int offset = words < 16 ? 16 * words : words < 24 ? 16 * words - 256 : 16 * words - 383;
        int partner = words < 16 ? 1 : 128;
        int factor = words < 16 ? 185 : 233;
        for (int i = 0; i < w.length; i++) {
            w[i] = (y[offset + 2 * i] * factor & 0xffff) | ((y[offset + 2 * i + partner] * factor) << 16);
        }
    }

    private void step(int number, int[] rotations) {
        int[] a = state[0];
        int[] b = state[1];
        int[] c = state[2];
        int[] d = state[3];
        int rotation = rotations[number % 4];
        int nextRotation = rotations[(number + 1) % 4];
        boolean choice = number >= STEPS || number % 8 < 4;
        int neighbour = NEIGHBOURS[number % NEIGHBOURS.length];
        for (int i = 0; i < w.length; i++) {
            int chosen = choice ? ((b[i] ^ c[i]) & a[i]) ^ c[i] : (a[i] & b[i]) | ((a[i] | b[i]) & c[i]);
            d[i] = Integer.rotateLeft(d[i] + w[i] + chosen, nextRotation)
                    + Integer.rotateLeft(a[i ^ neighbour], rotation);
        }
        for (int i = 0; i < w.length; i++) {
            a[i] = Integer.rotateLeft(a[i], rotation);
        }
        state[0] = d;
        state[1] = a;
        state[2] = b;
        state[3] = c;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        LONGS.set(last, 0, length);
        compress(last, FINAL_TWEAK);
        for (int i = 0; i < BYTES / Integer.BYTES; i++) {
            INTS.set(out, Integer.BYTES * i, chain[i]);
        }
    }
}
