package io.otedama.pow;

import java.util.Arrays;

/** The Luffa-512 hash function, version 2, used in X11 and Qubit. Not thread-safe. */
final class Luffa512 extends PaddedHash {
    private static final int STATES = 5;
    private static final int WORDS = 8;
    private static final int STEPS = 8;

    private static final int[] IV = {
        0x6d251e69, 0x44b051e0, 0x4eaa6fb4, 0xdbf78465, 0x6e292011, 0x90152df4, 0xee058139, 0xdef610bb,
        0xc3b44b95, 0xd9d2f256, 0x70eee9a0, 0xde099fa3, 0x5d9b0557, 0x8fc944b3, 0xcf1ccf0e, 0x746cd581,
        0xf7efc89d, 0x5dba5781, 0x04016ce5, 0xad659c05, 0x0306194f, 0x666d1836, 0x24aa230a, 0x8b264ae7,
        0x858075d5, 0x36d79cce, 0xe571f7d7, 0x204b1f67, 0x35870c6a, 0x57e9e923, 0x14bcb808, 0x7cde72ce,
        0x6c68e9be, 0x5ec41e22, 0xc825b7c7, 0xaffb4363, 0xf5df3999, 0x0fc688f1, 0xb07224cc, 0x03e86cea
    };

    /** The constants that each step XORs into word 0, by sub-state. */
    private static final int[] WORD_0_CONSTANTS = {
        0x303994a6, 0xc0e65299, 0x6cc33a12, 0xdc56983e, 0x1e00108f, 0x7800423d, 0x8f5b7882, 0x96e1db12,
        0xb6de10ed, 0x70f47aae, 0x0707a3d4, 0x1c1e8f51, 0x707a3d45, 0xaeb28562, 0xbaca1589, 0x40a46f3e,
        0xfc20d9d2, 0x34552e25, 0x7ad8818f, 0x8438764a, 0xbb6de032, 0xedb780c8, 0xd9847356, 0xa2c78434,
        0xb213afa5, 0xc84ebe95, 0x4e608a22, 0x56d858fe, 0x343b138f, 0xd0ec4e3d, 0x2ceb4882, 0xb3ad2208,
        0xf0d2e9e3, 0xac11d7fa, 0x1bcb66f2, 0x6f2d9bc9, 0x78602649, 0x8edae952, 0x3b6ba548, 0xedae9520
    };

    /** The constants that each step XORs into word 4, by sub-state. */
    private static final int[] WORD_4_CONSTANTS = {
        0xe0337818, 0x441ba90d, 0x7f34d442, 0x9389217f, 0xe5a8bce6, 0x5274baf4, 0x26889ba7, 0x9a226e9d,
        0x01685f3d, 0x05a17cf4, 0xbd09caca, 0xf4272b28, 0x144ae5cc, 0xfaa7ae2b, 0x2e48f1c1, 0xb923c704,
        0xe25e72c1, 0xe623bb72, 0x5c58a4a4, 0x1e38e2e7, 0x78e38b9d, 0x27586719, 0x36eda57f, 0x703aace7,
        0xe028c9bf, 0x44756f91, 0x7e8fce32, 0x956548be, 0xfe191be2, 0x3cb226e5, 0x5944a28e, 0xa1c4c355,
        0x5090d577, 0x2d1925ab, 0xb46496ac, 0xd1925ab0, 0x29131ab6, 0x0fc053c3, 0x3f014f0c, 0xfc053c31
    };

    private final int[] v = new int[STATES * WORDS];
    private final int[] message = new int[WORDS];
    private final int[] first = new int[WORDS];

    Luffa512() {
        super(32, 0x80, 0);
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, v, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < WORDS; i++) {
            message[i] = (int) BIG_INTS.get(block, Integer.BYTES * i);
        }
        inject();
        for (int state = 0; state < STATES; state++) {
            permute(state);
        }
    }

    private void inject() {
        for (int i = 0; i < WORDS; i++) {
            first[i] = v[i] ^ v[8 + i] ^ v[16 + i] ^ v[24 + i] ^ v[32 + i];
        }
        xtime(first, 0);
        for (int i = 0; i < v.length; i++) {
            v[i] ^= first[i % WORDS];
        }
        System.arraycopy(v, 0, first, 0, WORDS);
        for (int state = 0; state < STATES; state++) {
            xtime(v, WORDS * state);
            add(state, state == STATES - 1 ? first : v, (state + 1) % STATES * WORDS);
        }
        System.arraycopy(v, (STATES - 1) * WORDS, first, 0, WORDS);
        for (int state = STATES - 1; state >= 0; state--) {
            xtime(v, WORDS * state);
            add(state, state == 0 ? first : v, state == 0 ? 0 : (state - 1) * WORDS);
        }
        for (int state = 0; state < STATES; state++) {
            add(state, message, 0);
            xtime(message, 0);
        }
    }

    private void add(int state, int[] words, int from) {
        for (int i = 0; i < WORDS; i++) {
            v[WORDS * state + i] ^= words[from + i];
        }
    }

    /** Multiplies by 2 in GF(2^8). The bits at one position of the eight words form one field element. */
    private static void xtime(int[] words, int offset) {
        int last = words[offset + 7];
        System.arraycopy(words, offset, words, offset + 1, WORDS - 1);
        words[offset] = last;
        words[offset + 1] ^= last;
        words[offset + 3] ^= last;
        words[offset + 4] ^= last;
    }

    private void permute(int state) {
        int offset = WORDS * state;
        for (int i = 4; i < WORDS; i++) {
            v[offset + i] = Integer.rotateLeft(v[offset + i], state);
        }
        for (int step = 0; step < STEPS; step++) {
            substitute(offset, offset + 1, offset + 2, offset + 3);
            substitute(offset + 5, offset + 6, offset + 7, offset + 4);
            for (int i = offset; i < offset + 4; i++) {
                int left = v[i];
                int right = v[i + 4] ^ left;
                left = Integer.rotateLeft(left, 2) ^ right;
                right = Integer.rotateLeft(right, 14) ^ left;
                left = Integer.rotateLeft(left, 10) ^ right;
                v[i] = left;
                v[i + 4] = Integer.rotateLeft(right, 1);
            }
            v[offset] ^= WORD_0_CONSTANTS[offset + step];
            v[offset + 4] ^= WORD_4_CONSTANTS[offset + step];
        }
    }

    /** Applies the S-box to 32 elements at a time. The highest bit of each is in the last word. */
    private void substitute(int first, int second, int third, int fourth) {
        int a = v[first];
        int b = v[second];
        int d = v[fourth];
        int cd = v[third] ^ d;
        int x = (a | b) ^ d;
        int y = ~b ^ (a & d);
        int u = (a & d) ^ cd;
        int z = (cd & x) ^ y;
        int w = y | u;
        v[first] = a ^ w;
        v[second] = w ^ ~x;
        v[third] = z & w;
        v[fourth] = u ^ z;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        compress(last, bits);
        Arrays.fill(last, (byte) 0);
        for (int half = 0; half < BYTES; half += BYTES / 2) {
            compress(last, 0);
            for (int i = 0; i < WORDS; i++) {
                int word = v[i] ^ v[8 + i] ^ v[16 + i] ^ v[24 + i] ^ v[32 + i];
                BIG_INTS.set(out, half + Integer.BYTES * i, word);
            }
        }
    }
}
