package io.otedama.pow;

import java.util.Arrays;

/**
 * The Groestl-512 hash function, used in X11. Each long holds one column of the state, with the first row in the most
 * significant byte. Not thread-safe.
 */
final class Groestl512 extends PaddedHash {
    private static final int COLUMNS = 16;
    private static final int ROUNDS = 14;
    private static final int[] SHIFTS_P = {0, 1, 2, 3, 4, 5, 6, 11};
    private static final int[] SHIFTS_Q = {1, 3, 5, 11, 0, 2, 4, 6};

    /** The lookup table for the first row: a byte's contribution to its column after SubBytes and MixBytes. */
    private static final long[] FIRST_ROW = createFirstRowTable();

    private final long[] chain = new long[COLUMNS];
    private final long[] p = new long[COLUMNS];
    private final long[] q = new long[COLUMNS];
    private final long[] next = new long[COLUMNS];

    Groestl512() {
        super(128, 0x80, 8);
    }

    private static long[] createFirstRowTable() {
        long[] row = new long[256];
        for (int i = 0; i < row.length; i++) {
            long one = AesRound.S_BOX[i];
            long two = AesRound.xtime((int) one);
            long four = AesRound.xtime((int) two);
            long[] factors = {two, one ^ two ^ four, one ^ four, one ^ two, one ^ four, four, one ^ two, two};
            for (long factor : factors) {
                row[i] = row[i] << 8 | factor;
            }
        }
        return row;
    }

    @Override
    void reset() {
        Arrays.fill(chain, 0);
        chain[COLUMNS - 1] = 8L * BYTES;
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < COLUMNS; i++) {
            q[i] = (long) BIG_LONGS.get(block, Long.BYTES * i);
            p[i] = q[i] ^ chain[i];
        }
        permuteP();
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < COLUMNS; i++) {
                q[i] = ~q[i] ^ i << 4 ^ round;
            }
            substitute(q, SHIFTS_Q);
        }
        for (int i = 0; i < COLUMNS; i++) {
            chain[i] ^= p[i] ^ q[i];
        }
    }

    private void permuteP() {
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < COLUMNS; i++) {
                p[i] ^= (long) (i << 4 ^ round) << 56;
            }
            substitute(p, SHIFTS_P);
        }
    }

    /**
     * Applies SubBytes, ShiftBytes and MixBytes.
     *
     * @param shifts for each row, the offset of the column from which its byte is taken
     */
    private void substitute(long[] state, int[] shifts) {
        for (int i = 0; i < COLUMNS; i++) {
            next[i] = contribution(state[i + shifts[0] & 15], 0)
                    ^ contribution(state[i + shifts[1] & 15], 8)
                    ^ contribution(state[i + shifts[2] & 15], 16)
                    ^ contribution(state[i + shifts[3] & 15], 24)
                    ^ contribution(state[i + shifts[4] & 15], 32)
                    ^ contribution(state[i + shifts[5] & 15], 40)
                    ^ contribution(state[i + shifts[6] & 15], 48)
                    ^ contribution(state[i + shifts[7] & 15], 56);
        }
        System.arraycopy(next, 0, state, 0, COLUMNS);
    }

    private static long contribution(long column, int rowShift) {
        return Long.rotateRight(FIRST_ROW[(int) (column >>> (56 - rowShift)) & 0xff], rowShift);
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        long blocks = (length / 8 + 9 + last.length - 1) / last.length;
        BIG_LONGS.set(last, 120, blocks);
        compress(last, bits);
        System.arraycopy(chain, 0, p, 0, COLUMNS);
        permuteP();
        for (int i = 0; i < 8; i++) {
            BIG_LONGS.set(out, Long.BYTES * i, p[8 + i] ^ chain[8 + i]);
        }
    }
}
