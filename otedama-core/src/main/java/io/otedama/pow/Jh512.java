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
    private static final String ROOT = "6a09e667f3bcc908b2fb1366ea957d3e3adec17512775099da2f590b0667322a";

    private static final int[] BOX = {9, 0, 4, 11, 13, 12, 3, 15, 1, 10, 2, 6, 7, 5, 8, 14};

    /** The round constants, which select one of the two S-boxes for each element; four longs per round. */
    private static final long[] CHOICES = choices();

    /** Masks that select the lower of each two adjacent bit groups, indexed by the log2 of the group size. */
    private static final long[] LOW = {
        0x5555555555555555L,
        0x3333333333333333L,
        0x0f0f0f0f0f0f0f0fL,
        0x00ff00ff00ff00ffL,
        0x0000ffff0000ffffL,
        0x00000000ffffffffL
    };

    private static final long[] START = start();

    private final long[] chain = new long[2 * WORDS];

    Jh512() {
        super(64, 0x80, 63);
    }

    private static long[] choices() {
        int[] constant = ROOT.chars().map(c -> Character.digit(c, 16)).toArray();
        int[] elements = new int[256]; // The element at each position.
        Arrays.setAll(elements, place -> place < 128 ? 2 * place : 2 * place - 255);
        long[] choices = new long[4 * ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            int[] moved = new int[elements.length];
            for (int place = 0; place < elements.length; place++) {
                int element = elements[place];
                int bit = (constant[element / 4] >>> (3 - element % 4)) & 1;
                choices[4 * round + place / 64] |= (long) bit << (63 - place % 64);
                moved[place < 128 ? place : place ^ 1 << round % 7] = permuted(element, 128);
            }
            elements = moved;
            constant = next(constant);
        }
        return choices;
    }

    /** Computes the next round constant by applying a round of a smaller cipher, always with the first S-box. */
    private static int[] next(int[] constant) {
        int[] next = new int[constant.length];
        for (int i = 0; i < constant.length; i += 2) {
            int even = BOX[constant[i]];
            int odd = BOX[constant[i + 1]] ^ twice(even);
            next[permuted(i, 32)] = even ^ twice(odd);
            next[permuted(i + 1, 32)] = odd;
        }
        return next;
    }

    private static int twice(int element) {
        return (element << 1 ^ (element >>> 3) * 0x13) & 0xf;
    }

    /** Returns the position to which the permutation moves an element. */
    private static int permuted(int from, int half) {
        int swapped = from ^ ((from >>> 1) & 1);
        int parted = swapped / 2 + swapped % 2 * half;
        return parted < half ? parted : parted ^ 1;
    }

    private static long[] start() {
        Jh512 hash = new Jh512();
        hash.chain[0] = (8L * BYTES) << 48;
        hash.compress(new byte[BYTES], 0);
        return hash.chain;
    }

    @Override
    void begin() {
        System.arraycopy(START, 0, chain, 0, START.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < 8; i++) {
            chain[i] ^= (long) BIG_LONGS.get(block, Long.BYTES * i);
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int half = 0; half < 2; half++) {
                substitute(half, CHOICES[4 * round + half]);
                substitute(2 + half, CHOICES[4 * round + 2 + half]);
                mix(half);
            }
            swap(round % 7);
        }
        for (int i = 0; i < 8; i++) {
            chain[8 + i] ^= (long) BIG_LONGS.get(block, Long.BYTES * i);
        }
    }

    /** Applies both S-boxes at once, bitsliced. */
    private void substitute(int at, long choice) {
        long a = chain[at];
        long b = chain[at + 4];
        long c = chain[at + 8];
        long d = ~chain[at + 12];
        a ^= choice & ~c;
        long t = choice ^ (a & b);
        a ^= c & d;
        d ^= ~b & c;
        b ^= a & c;
        c ^= a & ~d;
        a ^= b | d;
        d ^= b & c;
        b ^= t & a;
        chain[at] = a;
        chain[at + 4] = b;
        chain[at + 8] = c ^ t;
        chain[at + 12] = d;
    }

    /** Applies the linear transformation (an MDS code) to each even element and the odd one that follows it. */
    private void mix(int at) {
        long b0 = chain[at + 2] ^ chain[at + 4];
        long b1 = chain[at + 6] ^ chain[at + 8];
        long b2 = chain[at + 10] ^ chain[at + 12] ^ chain[at];
        long b3 = chain[at + 14] ^ chain[at];
        chain[at + 2] = b0;
        chain[at + 6] = b1;
        chain[at + 10] = b2;
        chain[at + 14] = b3;
        chain[at] ^= b1;
        chain[at + 4] ^= b2;
        chain[at + 8] ^= b3 ^ b0;
        chain[at + 12] ^= b0;
    }

    /** Swaps each odd element with the one that is 2 to the power of {@code distance} positions away. */
    private void swap(int distance) {
        for (int at = 2; at < 2 * WORDS; at += 4) {
            long first = chain[at];
            long second = chain[at + 1];
            if (distance == 6) {
                chain[at] = second;
                chain[at + 1] = first;
            } else {
                chain[at] = swapped(first, distance);
                chain[at + 1] = swapped(second, distance);
            }
        }
    }

    private static long swapped(long word, int distance) {
        int by = 1 << distance;
        long low = LOW[distance];
        return ((word & low) << by) | ((word >>> by) & low);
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
