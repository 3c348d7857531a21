package io.otedama.pow;

import java.util.Arrays;

/**
 * The Odocrypt block cipher of {@link OdoProofOfWork} for one key, which seeds the generator of its S-boxes and masks.
 * Immutable.
 */
final class OdoCipher {
    static final int WORDS = 10;

    private static final int ROUNDS = 84;
    private static final int PAIRS = WORDS / 2;
    private static final int SUBROUNDS = 5;
    private static final int SPREAD = 6;

    /** The number of 16-bit parts per word. Each goes through a 6-bit S-box and a 10-bit S-box. */
    private static final int PARTS = 4;

    private final byte[][] smallSBoxes = new byte[WORDS * PARTS][64];
    private final short[][] largeSBoxes = new short[WORDS][1024];
    private final long[][] masks = new long[2][(SUBROUNDS + 1) * PAIRS];
    private final int[][] rotations = new int[2][SUBROUNDS * PAIRS];
    private final int[] spread = new int[SPREAD];
    private final int[] roundKeys = new int[ROUNDS];

    OdoCipher(int key) {
        Random random = new Random(key);
        for (byte[] table : smallSBoxes) {
            int[] order = random.permutation(table.length);
            for (int i = 0; i < table.length; i++) {
                table[i] = (byte) order[i];
            }
        }
        for (short[] table : largeSBoxes) {
            int[] order = random.permutation(table.length);
            for (int i = 0; i < table.length; i++) {
                table[i] = (short) order[i];
            }
        }
        for (int box = 0; box < masks.length; box++) {
            for (int i = 0; i < masks[box].length; i++) {
                masks[box][i] = ((long) random.next() << 32) | (random.next() & 0xffffffffL);
            }
            for (int i = 0; i < rotations[box].length; i++) {
                rotations[box][i] = random.nextInt(63) + 1;
            }
        }
        chooseSpread(random.permutation(63));
        for (int i = 0; i < ROUNDS; i++) {
            roundKeys[i] = random.nextInt(1 << WORDS);
        }
    }

    /** Chooses distinct rotation amounts with an odd sum; otherwise the step would not be invertible. */
    private void chooseSpread(int[] order) {
        int sum = 0;
        for (int i = 0; i < SPREAD - 1; i++) {
            spread[i] = order[i] + 1;
            sum += spread[i];
        }
        int last = SPREAD - 1;
        while ((order[last] + 1 + sum) % 2 == 0) {
            last++;
        }
        spread[SPREAD - 1] = order[last] + 1;
    }

    /** A linear congruential generator that takes a longer step each time. */
    private static final class Random {
        private long state;
        private long multiplier = 1;
        private long increment;

        Random(int seed) {
            state = seed & 0xffffffffL;
        }

        int next() {
            increment += multiplier * 1442695040888963407L;
            multiplier *= 6364136223846793005L;
            state = state * multiplier + increment;
            return (int) (state >>> 32);
        }

        int nextInt(int bound) {
            return (int) (((next() & 0xffffffffL) * bound) >>> 32);
        }

        int[] permutation(int count) {
            int[] order = new int[count];
            Arrays.setAll(order, i -> i);
            for (int i = 1; i < count; i++) {
                int other = nextInt(i + 1);
                int value = order[i];
                order[i] = order[other];
                order[other] = value;
            }
            return order;
        }
    }

    /**
     * Encrypts a block in place.
     *
     * @param s the {@value #WORDS} words to encrypt
     * @param scratch scratch space of the same length
     */
    void encrypt(long[] s, long[] scratch) {
        long parity = 0;
        for (long word : s) {
            parity ^= word;
        }
        parity ^= parity >>> 32;
        for (int i = 0; i < WORDS; i++) {
            s[i] ^= parity;
        }
        for (int roundKey : roundKeys) {
            mix(s, scratch, masks[0], rotations[0]);
            substitute(s);
            mix(s, scratch, masks[1], rotations[1]);
            System.arraycopy(s, 0, scratch, 0, WORDS);
            for (int i = 0; i < WORDS; i++) {
                long word = scratch[(i + 1) % WORDS] ^ ((roundKey >>> i) & 1);
                for (int amount : spread) {
                    word ^= Long.rotateLeft(scratch[i], amount);
                }
                s[i] = word;
            }
        }
    }

    private void substitute(long[] s) {
        for (int i = 0; i < WORDS; i++) {
            long word = s[i];
            long next = 0;
            for (int part = 0; part < PARTS; part++) {
                int bits = (int) (word >>> (16 * part));
                long substituted =
                        smallSBoxes[PARTS * i + part][bits & 63] | (largeSBoxes[i][(bits >>> 6) & 1023] << 6);
                next |= substituted << (16 * part);
            }
            s[i] = next;
        }
    }

    private static void mix(long[] s, long[] scratch, long[] masks, int[] rotations) {
        for (int subround = 0; subround <= SUBROUNDS; subround++) {
            for (int i = 0; i < PAIRS; i++) {
                long swapped = masks[subround * PAIRS + i] & (s[2 * i] ^ s[2 * i + 1]);
                s[2 * i] ^= swapped;
                s[2 * i + 1] ^= swapped;
            }
            if (subround == SUBROUNDS) {
                return;
            }
            System.arraycopy(s, 0, scratch, 0, WORDS);
            for (int i = 0; i < WORDS; i++) {
                s[3 * i % WORDS] = scratch[i];
            }
            for (int i = 0; i < PAIRS; i++) {
                s[2 * i] = Long.rotateLeft(s[2 * i], rotations[subround * PAIRS + i]);
            }
        }
    }
}
