package io.otedama.pow;

import static jdk.incubator.vector.VectorOperators.ROL;
import static jdk.incubator.vector.VectorOperators.XOR;

import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * The SIMD implementation of scrypt's SMix. It mixes one header per vector lane, with 128 KiB of scratch memory for
 * each. Only {@link ScryptProofOfWork} creates it, because the JDK's incubating Vector API is not always available. Not
 * thread-safe.
 */
final class VectorScryptMix implements ScryptMixer {
    private static final VectorSpecies<Integer> SPECIES = IntVector.SPECIES_PREFERRED;
    private static final int LANES = SPECIES.length();
    private static final int BLOCK = BLOCK_WORDS * LANES;
    private static final int HALF = BLOCK / 2;

    private final int[] rows = new int[ROWS * BLOCK];
    private final int[] row = new int[BLOCK];
    private final int[] state = new int[HALF];

    VectorScryptMix() {}

    @Override
    public int lanes() {
        return LANES;
    }

    @Override
    public void mix(int[] words) {
        for (int offset = 0; offset < rows.length; offset += BLOCK) {
            System.arraycopy(words, 0, rows, offset, BLOCK);
            blockMix(words);
        }
        for (int i = 0; i < ROWS; i++) {
            readRows(words);
            for (int offset = 0; offset < BLOCK; offset += LANES) {
                IntVector.fromArray(SPECIES, words, offset)
                        .lanewise(XOR, IntVector.fromArray(SPECIES, row, offset))
                        .intoArray(words, offset);
            }
            blockMix(words);
        }
    }

    /** Gathers the scratch row that each lane selects; lanes select their rows independently. */
    private void readRows(int[] words) {
        int[] from = rows;
        int[] to = row;
        for (int lane = 0; lane < LANES; lane++) {
            int offset = (words[HALF + lane] & (ROWS - 1)) * BLOCK;
            for (int i = lane; i < BLOCK; i += LANES) {
                to[i] = from[offset + i];
            }
        }
    }

    private void blockMix(int[] words) {
        xorSalsa8(words, 0, HALF);
        xorSalsa8(words, HALF, 0);
    }

    private void xorSalsa8(int[] words, int to, int from) {
        xor(words, to, from, state);
        for (int i = 0; i < 4; i++) {
            doubleRound(state);
        }
        add(words, to, state);
    }

    private static void xor(int[] words, int to, int from, int[] x) {
        for (int i = 0; i < HALF; i += LANES) {
            IntVector word = IntVector.fromArray(SPECIES, words, to + i)
                    .lanewise(XOR, IntVector.fromArray(SPECIES, words, from + i));
            word.intoArray(words, to + i);
            word.intoArray(x, i);
        }
    }

    private static void add(int[] words, int to, int[] x) {
        for (int i = 0; i < HALF; i += LANES) {
            IntVector.fromArray(SPECIES, words, to + i)
                    .add(IntVector.fromArray(SPECIES, x, i))
                    .intoArray(words, to + i);
        }
    }

    /**
     * Performs one Salsa20 double round. It is deliberately long and has no helper methods: the JIT compiler keeps
     * vectors in registers only within one method, and only for about this many steps. Otherwise it allocates an object
     * for each vector, which is slower than scalar code.
     */
    private static void doubleRound(int[] x) {
        IntVector x0 = IntVector.fromArray(SPECIES, x, 0);
        IntVector x1 = IntVector.fromArray(SPECIES, x, LANES);
        IntVector x2 = IntVector.fromArray(SPECIES, x, 2 * LANES);
        IntVector x3 = IntVector.fromArray(SPECIES, x, 3 * LANES);
        IntVector x4 = IntVector.fromArray(SPECIES, x, 4 * LANES);
        IntVector x5 = IntVector.fromArray(SPECIES, x, 5 * LANES);
        IntVector x6 = IntVector.fromArray(SPECIES, x, 6 * LANES);
        IntVector x7 = IntVector.fromArray(SPECIES, x, 7 * LANES);
        IntVector x8 = IntVector.fromArray(SPECIES, x, 8 * LANES);
        IntVector x9 = IntVector.fromArray(SPECIES, x, 9 * LANES);
        IntVector x10 = IntVector.fromArray(SPECIES, x, 10 * LANES);
        IntVector x11 = IntVector.fromArray(SPECIES, x, 11 * LANES);
        IntVector x12 = IntVector.fromArray(SPECIES, x, 12 * LANES);
        IntVector x13 = IntVector.fromArray(SPECIES, x, 13 * LANES);
        IntVector x14 = IntVector.fromArray(SPECIES, x, 14 * LANES);
        IntVector x15 = IntVector.fromArray(SPECIES, x, 15 * LANES);
        x4 = x4.lanewise(XOR, x0.add(x12).lanewise(ROL, 7));
        x9 = x9.lanewise(XOR, x5.add(x1).lanewise(ROL, 7));
        x14 = x14.lanewise(XOR, x10.add(x6).lanewise(ROL, 7));
        x3 = x3.lanewise(XOR, x15.add(x11).lanewise(ROL, 7));
        x8 = x8.lanewise(XOR, x4.add(x0).lanewise(ROL, 9));
        x13 = x13.lanewise(XOR, x9.add(x5).lanewise(ROL, 9));
        x2 = x2.lanewise(XOR, x14.add(x10).lanewise(ROL, 9));
        x7 = x7.lanewise(XOR, x3.add(x15).lanewise(ROL, 9));
        x12 = x12.lanewise(XOR, x8.add(x4).lanewise(ROL, 13));
        x1 = x1.lanewise(XOR, x13.add(x9).lanewise(ROL, 13));
        x6 = x6.lanewise(XOR, x2.add(x14).lanewise(ROL, 13));
        x11 = x11.lanewise(XOR, x7.add(x3).lanewise(ROL, 13));
        x0 = x0.lanewise(XOR, x12.add(x8).lanewise(ROL, 18));
        x5 = x5.lanewise(XOR, x1.add(x13).lanewise(ROL, 18));
        x10 = x10.lanewise(XOR, x6.add(x2).lanewise(ROL, 18));
        x15 = x15.lanewise(XOR, x11.add(x7).lanewise(ROL, 18));
        x1 = x1.lanewise(XOR, x0.add(x3).lanewise(ROL, 7));
        x6 = x6.lanewise(XOR, x5.add(x4).lanewise(ROL, 7));
        x11 = x11.lanewise(XOR, x10.add(x9).lanewise(ROL, 7));
        x12 = x12.lanewise(XOR, x15.add(x14).lanewise(ROL, 7));
        x2 = x2.lanewise(XOR, x1.add(x0).lanewise(ROL, 9));
        x7 = x7.lanewise(XOR, x6.add(x5).lanewise(ROL, 9));
        x8 = x8.lanewise(XOR, x11.add(x10).lanewise(ROL, 9));
        x13 = x13.lanewise(XOR, x12.add(x15).lanewise(ROL, 9));
        x3 = x3.lanewise(XOR, x2.add(x1).lanewise(ROL, 13));
        x4 = x4.lanewise(XOR, x7.add(x6).lanewise(ROL, 13));
        x9 = x9.lanewise(XOR, x8.add(x11).lanewise(ROL, 13));
        x14 = x14.lanewise(XOR, x13.add(x12).lanewise(ROL, 13));
        x0 = x0.lanewise(XOR, x3.add(x2).lanewise(ROL, 18));
        x5 = x5.lanewise(XOR, x4.add(x7).lanewise(ROL, 18));
        x10 = x10.lanewise(XOR, x9.add(x8).lanewise(ROL, 18));
        x15 = x15.lanewise(XOR, x14.add(x13).lanewise(ROL, 18));
        x0.intoArray(x, 0);
        x1.intoArray(x, LANES);
        x2.intoArray(x, 2 * LANES);
        x3.intoArray(x, 3 * LANES);
        x4.intoArray(x, 4 * LANES);
        x5.intoArray(x, 5 * LANES);
        x6.intoArray(x, 6 * LANES);
        x7.intoArray(x, 7 * LANES);
        x8.intoArray(x, 8 * LANES);
        x9.intoArray(x, 9 * LANES);
        x10.intoArray(x, 10 * LANES);
        x11.intoArray(x, 11 * LANES);
        x12.intoArray(x, 12 * LANES);
        x13.intoArray(x, 13 * LANES);
        x14.intoArray(x, 14 * LANES);
        x15.intoArray(x, 15 * LANES);
    }
}
