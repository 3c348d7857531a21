package io.otedama.pow;

/** The BLAKE-512 hash function as of the SHA-3 final round (not BLAKE2), used in X11. Not thread-safe. */
final class Blake512 extends PaddedHash {
    private static final int ROUNDS = 16;

    /** The round constants, which are the leading digits of pi. */
    private static final long[] PI = {
        0x243F6A8885A308D3L, 0x13198A2E03707344L, 0xA4093822299F31D0L, 0x082EFA98EC4E6C89L,
        0x452821E638D01377L, 0xBE5466CF34E90C6CL, 0xC0AC29B7C97C50DDL, 0x3F84D5B5B5470917L,
        0x9216D5D98979FB1BL, 0xD1310BA698DFB5ACL, 0x2FFD72DBD01ADFB7L, 0xB8E1AFED6A267E96L,
        0xBA7C9045F12C7F99L, 0x24A19947B3916CF7L, 0x0801F2E2858EFC16L, 0x636920D871574E69L
    };

    /** The initialisation vector, which is that of SHA-512. */
    private static final long[] IV = {
        0x6A09E667F3BCC908L, 0xBB67AE8584CAA73BL, 0x3C6EF372FE94F82BL, 0xA54FF53A5F1D36F1L,
        0x510E527FADE682D1L, 0x9B05688C2B3E6C1FL, 0x1F83D9ABFB41BD6BL, 0x5BE0CD19137E2179L
    };

    /** The permutation of the message words in each round. */
    private static final int[][] SIGMA = {
        {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15},
        {14, 10, 4, 8, 9, 15, 13, 6, 1, 12, 0, 2, 11, 7, 5, 3},
        {11, 8, 12, 0, 5, 2, 15, 13, 10, 14, 3, 6, 7, 1, 9, 4},
        {7, 9, 3, 1, 13, 12, 11, 14, 2, 6, 5, 10, 4, 0, 15, 8},
        {9, 0, 5, 7, 2, 4, 10, 15, 14, 1, 11, 12, 6, 8, 3, 13},
        {2, 12, 6, 10, 0, 11, 8, 3, 4, 13, 7, 5, 15, 14, 1, 9},
        {12, 5, 1, 15, 14, 13, 4, 10, 0, 7, 6, 3, 9, 2, 8, 11},
        {13, 11, 7, 14, 12, 1, 3, 9, 5, 0, 15, 4, 8, 6, 2, 10},
        {6, 15, 14, 9, 11, 3, 0, 8, 12, 2, 13, 7, 1, 4, 10, 5},
        {10, 2, 8, 4, 7, 6, 1, 5, 15, 11, 9, 14, 3, 12, 13, 0}
    };

    private final long[] chain = new long[8];
    private final long[] m = new long[16];
    private final long[] v = new long[16];

    Blake512() {
        super(128, 0x80, 16);
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, chain, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < m.length; i++) {
            m[i] = (long) BIG_LONGS.get(block, Long.BYTES * i);
        }
        System.arraycopy(chain, 0, v, 0, chain.length);
        System.arraycopy(PI, 0, v, chain.length, chain.length);
        v[12] ^= bits;
        v[13] ^= bits;
        for (int round = 0; round < ROUNDS; round++) {
            int[] order = SIGMA[round % SIGMA.length];
            for (int i = 0; i < 4; i++) {
                mix(i, 4 + i, 8 + i, 12 + i, order[2 * i], order[2 * i + 1]);
            }
            for (int i = 0; i < 4; i++) {
                mix(i, 4 + (i + 1) % 4, 8 + (i + 2) % 4, 12 + (i + 3) % 4, order[8 + 2 * i], order[9 + 2 * i]);
            }
        }
        for (int i = 0; i < chain.length; i++) {
            chain[i] ^= v[i] ^ v[i + 8];
        }
    }

    private void mix(int a, int b, int c, int d, int first, int second) {
        long va = v[a] + v[b] + (m[first] ^ PI[second]);
        long vd = Long.rotateRight(v[d] ^ va, 32);
        long vc = v[c] + vd;
        long vb = Long.rotateRight(v[b] ^ vc, 25);
        va += vb + (m[second] ^ PI[first]);
        vd = Long.rotateRight(vd ^ va, 16);
        vc += vd;
        v[a] = va;
        v[b] = Long.rotateRight(vb ^ vc, 11);
        v[c] = vc;
        v[d] = vd;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        last[111] |= 1;
        BIG_LONGS.set(last, 120, length);
        compress(last, bits);
        for (int i = 0; i < chain.length; i++) {
            BIG_LONGS.set(out, Long.BYTES * i, chain[i]);
        }
    }
}
