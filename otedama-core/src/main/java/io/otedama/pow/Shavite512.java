package io.otedama.pow;

/** The SHAvite-3-512 hash function with little-endian AES words, used in X11 and Qubit. Not thread-safe. */
final class Shavite512 extends PaddedHash {
    private static final int ROUNDS = 14;
    private static final int KEYS = 32 * ROUNDS;

    private static final int[] IV = {
        0x72FCCDD8, 0x79CA4727, 0x128A077B, 0x40D55AEC, 0xD1901A06, 0x430AE307, 0xB29F5CD1, 0xDF07FBFC,
        0x8E45D73D, 0x681AB538, 0xBDE86578, 0xDD577E47, 0xE275EADE, 0x502D9FCD, 0xB9357178, 0x022A4B9A
    };

    private final int[] chain = new int[16];
    private final int[] p = new int[16];
    private final int[] keys = new int[KEYS];

    Shavite512() {
        super(128, 0x80, 18);
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, chain, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        expand(block, (int) bits, (int) (bits >>> 32));
        System.arraycopy(chain, 0, p, 0, chain.length);
        for (int round = 0; round < ROUNDS; round++) {
            int first = -round & 3; // The four parts of the state rotate after each round.
            encrypt(4 * first, 4 * (first + 1 & 3), 32 * round);
            encrypt(4 * (first + 2 & 3), 4 * (first + 3 & 3), 32 * round + 16);
        }
        for (int i = 0; i < chain.length; i++) {
            chain[i] ^= p[i - 4 * ROUNDS & 15];
        }
    }

    /**
     * Expands a message block into the round keys.
     *
     * @param low the lower 32 bits of the bit counter
     * @param high its upper 32 bits
     */
    private void expand(byte[] block, int low, int high) {
        for (int i = 0; i < 32; i++) {
            keys[i] = (int) INTS.get(block, Integer.BYTES * i);
        }
        for (int offset = 32; offset < KEYS; offset += 4) {
            if (offset / 32 % 2 == 0) {
                for (int i = offset; i < offset + 4; i++) {
                    keys[i] = keys[i - 32] ^ keys[i - 7];
                }
                continue;
            }
            int a = keys[offset - 31];
            int b = keys[offset - 30];
            int c = keys[offset - 29];
            int d = keys[offset - 32];
            keys[offset] = keys[offset - 4] ^ AesRound.column(a, b, c, d);
            keys[offset + 1] = keys[offset - 3] ^ AesRound.column(b, c, d, a);
            keys[offset + 2] = keys[offset - 2] ^ AesRound.column(c, d, a, b);
            keys[offset + 3] = keys[offset - 1] ^ AesRound.column(d, a, b, c);
            switch (offset) {
                case 32 -> mixCounter(offset, low, high, 0, 0);
                case 164 -> mixCounter(offset, 0, 0, high, low);
                case 316 -> mixCounter(offset, 0, 0, low, high);
                case 440 -> mixCounter(offset, high, low, 0, 0);
                default -> {}
            }
        }
    }

    private void mixCounter(int offset, int first, int second, int third, int fourth) {
        keys[offset] ^= first;
        keys[offset + 1] ^= second;
        keys[offset + 2] ^= third;
        keys[offset + 3] ^= ~fourth;
    }

    private void encrypt(int to, int from, int key) {
        int a = p[from];
        int b = p[from + 1];
        int c = p[from + 2];
        int d = p[from + 3];
        for (int offset = key; offset < key + 16; offset += 4) {
            int ka = a ^ keys[offset];
            int kb = b ^ keys[offset + 1];
            int kc = c ^ keys[offset + 2];
            int kd = d ^ keys[offset + 3];
            a = AesRound.column(ka, kb, kc, kd);
            b = AesRound.column(kb, kc, kd, ka);
            c = AesRound.column(kc, kd, ka, kb);
            d = AesRound.column(kd, ka, kb, kc);
        }
        p[to] ^= a;
        p[to + 1] ^= b;
        p[to + 2] ^= c;
        p[to + 3] ^= d;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        LONGS.set(last, 110, length);
        last[127] = 2; // The digest size, 512, as two little-endian bytes.
        compress(last, bits);
        for (int i = 0; i < chain.length; i++) {
            INTS.set(out, Integer.BYTES * i, chain[i]);
        }
    }
}
