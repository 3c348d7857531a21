package io.otedama.pow;

import io.otedama.internal.LittleEndian;
import java.util.Arrays;

/** The Skein-512 hash function, which chains blocks through the Threefish cipher. Not thread-safe. */
final class Skein512 implements Hash512 {
    private static final int WORDS = 8;
    private static final int ROUNDS = 72;
    private static final long PARITY = 0x1BD11BDAA9FC1A22L;
    private static final long FIRST = 1L << 62;
    private static final long LAST = 1L << 63;
    private static final long CONFIGURATION = 4L << 56;
    private static final long MESSAGE = 48L << 56;
    private static final long OUTPUT = 63L << 56;

    /** The rotation constants for each pair of words, by round modulo 8. */
    private static final int[][] ROTATIONS = {
        {46, 36, 19, 37}, {33, 27, 14, 42}, {17, 49, 36, 39}, {44, 9, 54, 56},
        {39, 30, 34, 24}, {13, 50, 10, 17}, {25, 29, 39, 43}, {8, 35, 56, 22}
    };

    private final long[] iv = new long[WORDS];
    private final long[] chain = new long[WORDS + 1]; // The extra word holds the parity of the others.
    private final long[] tweak = new long[3];
    private final long[] block = new long[WORDS];
    private final long[] v = new long[WORDS];

    Skein512() {
        block[0] = 0x133414853L; // The schema identifier "SHA3", version 1.
        block[1] = 8L * BYTES;
        process(32, CONFIGURATION | FIRST | LAST);
        System.arraycopy(chain, 0, iv, 0, WORDS);
    }

    @Override
    public void hash(byte[] in, int offset, int length, byte[] out) {
        System.arraycopy(iv, 0, chain, 0, WORDS);
        for (int done = 0; done < length; done += BYTES) {
            int count = Math.min(BYTES, length - done);
            for (int i = 0; i < WORDS; i++) {
                block[i] = readWord(in, offset + done + Long.BYTES * i, count - Long.BYTES * i);
            }
            process(done + count, MESSAGE | (done == 0 ? FIRST : 0) | (done + count == length ? LAST : 0));
        }
        Arrays.fill(block, 0);
        process(Long.BYTES, OUTPUT | FIRST | LAST);
        for (int i = 0; i < WORDS; i++) {
            LittleEndian.LONGS.set(out, Long.BYTES * i, chain[i]);
        }
    }

    /** Reads a little-endian word, treating missing bytes as zeros. */
    private static long readWord(byte[] in, int offset, int remaining) {
        if (remaining >= Long.BYTES) {
            return (long) LittleEndian.LONGS.get(in, offset);
        }
        long word = 0;
        for (int i = 0; i < remaining; i++) {
            word |= (in[offset + i] & 0xffL) << (8 * i);
        }
        return word;
    }

    private void process(long position, long kind) {
        tweak[0] = position;
        tweak[1] = kind;
        tweak[2] = position ^ kind;
        chain[WORDS] = PARITY;
        for (int i = 0; i < WORDS; i++) {
            chain[WORDS] ^= chain[i];
            v[i] = block[i];
        }
        for (int round = 0; round < ROUNDS; round++) {
            if (round % 4 == 0) {
                injectSubkey(round / 4);
            }
            mix(ROTATIONS[round % 8]);
        }
        injectSubkey(ROUNDS / 4);
        for (int i = 0; i < WORDS; i++) {
            chain[i] = v[i] ^ block[i];
        }
    }

    private void injectSubkey(int number) {
        for (int i = 0; i < WORDS; i++) {
            v[i] += chain[(number + i) % (WORDS + 1)];
        }
        v[5] += tweak[number % 3];
        v[6] += tweak[(number + 1) % 3];
        v[7] += number;
    }

    private void mix(int[] rotations) {
        long a = v[0] + v[1];
        long b = Long.rotateLeft(v[1], rotations[0]) ^ a;
        long c = v[2] + v[3];
        long d = Long.rotateLeft(v[3], rotations[1]) ^ c;
        long e = v[4] + v[5];
        long f = Long.rotateLeft(v[5], rotations[2]) ^ e;
        long g = v[6] + v[7];
        long h = Long.rotateLeft(v[7], rotations[3]) ^ g;
        v[0] = c;
        v[1] = b;
        v[2] = e;
        v[3] = h;
        v[4] = g;
        v[5] = f;
        v[6] = a;
        v[7] = d;
    }
}
