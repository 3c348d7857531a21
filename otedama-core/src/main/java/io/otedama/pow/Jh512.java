package io.otedama.pow;

import java.util.Arrays;

/**
 * The JH-512 hash function with 42 rounds, used in X11. It is bitsliced: bit k of every element is kept in its own
 * 128-bit word (two longs), with even and odd elements stored separately. Not thread-safe.
 */
final class Jh512 extends PaddedHash {
    private static final int ROUNDS = 42;

    /** The number of 128-bit words in the state, each stored as two longs. */
    private static final int WORDS = 8;

    /** The first round constant: the fractional part of the square root of 2, in hex. */
    private static final String SQRT_2_FRACTION = "6a09e667f3bcc908b2fb1366ea957d3e3adec17512775099da2f590b0667322a";

    private static final int[] S_BOX = {9, 0, 4, 11, 13, 12, 3, 15, 1, 10, 2, 6, 7, 5, 8, 14};

    /** The round constants, which select one of the two S-boxes for each element; four longs per round. */
    private static final long[] ROUND_CONSTANTS = computeRoundConstants();

    /** Masks that select the lower of each two adjacent bit groups, indexed by the log2 of the group size. */
    private static final long[] LOW_MASKS = {
        0x5555555555555555L,
        0x3333333333333333L,
        0x0f0f0f0f0f0f0f0fL,
        0x00ff00ff00ff00ffL,
        0x0000ffff0000ffffL,
        0x00000000ffffffffL
    };

    private static final long[] IV = computeIv();

    private final long[] chain = new long[2 * WORDS];

    Jh512() {
        super(64, 0x80, 63);
    }

    private static long[] computeRoundConstants() {
        int[] constant =
                SQRT_2_FRACTION.chars().map(c -> Character.digit(c, 16)).toArray();
        int[] elements = new int[256]; // The element at each position.
        Arrays.setAll(elements, position -> position < 128 ? 2 * position : 2 * position - 255);
        long[] choices = new long[4 * ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            int[] moved = new int[elements.length];
            for (int position = 0; position < elements.length; position++) {
                int element = elements[position];
                int bit = (constant[element / 4] >>> (3 - element % 4)) & 1;
                choices[4 * round + position / 64] |= (long) bit << (63 - position % 64);
                moved[position < 128 ? position : position ^ 1 << round % 7] = permuted(element, 128);
            }
            elements = moved;
            constant = nextConstant(constant);
        }
        return choices;
    }

    /** Computes the next round constant by applying a round of a smaller cipher, always with the first S-box. */
    private static int[] nextConstant(int[] constant) {
        int[] next = new int[constant.length];
        for (int i = 0; i < constant.length; i += 2) {
            int even = S_BOX[constant[i]];
            int odd = S_BOX[constant[i + 1]] ^ xtime(even);
            next[permuted(i, 32)] = even ^ xtime(odd);
            next[permuted(i + 1, 32)] = odd;
        }
        return next;
    }

    private static int xtime(int element) {
        return (element << 1 ^ (element >>> 3) * 0x13) & 0xf;
    }

    /** Returns the position to which the permutation moves an element. */
    private static int permuted(int from, int half) {
        int swapped = from ^ ((from >>> 1) & 1);
        int deinterleaved = swapped / 2 + swapped % 2 * half;
        return deinterleaved < half ? deinterleaved : deinterleaved ^ 1;
    }

    private static long[] computeIv() {
        Jh512 hash = new Jh512();
        hash.chain[0] = (8L * BYTES) << 48;
        hash.compress(new byte[BYTES], 0);
        return hash.chain;
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, chain, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < 8; i++) {
            chain[i] ^= (long) BIG_LONGS.get(block, Long.BYTES * i);
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int half = 0; half < 2; half++) {
                substitute(half, ROUND_CONSTANTS[4 * round + half]);
                substitute(2 + half, ROUND_CONSTANTS[4 * round + 2 + half]);
                mix(half);
            }
            swap(round % 7);
        }
        for (int i = 0; i < 8; i++) {
            chain[8 + i] ^= (long) BIG_LONGS.get(block, Long.BYTES * i);
        }
    }

    /** Applies both S-boxes at once, bitsliced. */
    private void substitute(int offset, long choice) {
        long a = chain[offset];
        long b = chain[offset + 4];
        long c = chain[offset + 8];
        long d = ~chain[offset + 12];
        a ^= choice & ~c;
        long t = choice ^ (a & b);
        a ^= c & d;
        d ^= ~b & c;
        b ^= a & c;
        c ^= a & ~d;
        a ^= b | d;
        d ^= b & c;
        b ^= t & a;
        chain[offset] = a;
        chain[offset + 4] = b;
        chain[offset + 8] = c ^ t;
        chain[offset + 12] = d;
    }

    /** Applies the linear transformation (an MDS code) to each even element and the odd one that follows it. */
    private void mix(int offset) {
        long b0 = chain[offset + 2] ^ chain[offset + 4];
        long b1 = chain[offset + 6] ^ chain[offset + 8];
        long b2 = chain[offset + 10] ^ chain[offset + 12] ^ chain[offset];
        long b3 = chain[offset + 14] ^ chain[offset];
        chain[offset + 2] = b0;
        chain[offset + 6] = b1;
        chain[offset + 10] = b2;
        chain[offset + 14] = b3;
        chain[offset] ^= b1;
        chain[offset + 4] ^= b2;
        chain[offset + 8] ^= b3 ^ b0;
        chain[offset + 12] ^= b0;
    }

    /** Swaps each odd element with the one that is 2 to the power of {@code distance} positions away. */
    private void swap(int distance) {
        for (int offset = 2; offset < 2 * WORDS; offset += 4) {
            long first = chain[offset];
            long second = chain[offset + 1];
            if (distance == 6) {
                chain[offset] = second;
                chain[offset + 1] = first;
            } else {
                chain[offset] = swapped(first, distance);
                chain[offset + 1] = swapped(second, distance);
            }
        }
    }

    private static long swapped(long word, int distance) {
        int shift = 1 << distance;
        long low = LOW_MASKS[distance];
        return ((word & low) << shift) | ((word >>> shift) & low);
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        BIG_LONGS.set(last, 56, length);
        compress(last, bits);
        for (int i = 0; i < 8; i++) {
            BIG_LONGS.set(out, Long.BYTES * i, chain[8 + i]);
        }
    }
}
