package io.otedama.pow;

import java.util.Arrays;

/** The Keccak-512 hash function with its original padding, which differs from SHA-3's; used in X11. Not thread-safe. */
final class Keccak512 extends PaddedHash {
    private static final int LANES = 25;
    private static final int ROUNDS = 24;

    /**
     * The lane positions of the pi step, in cycle order starting from lane 1, and the rotation of each in the rho step.
     */
    private static final int[] PI_LANES = new int[LANES - 1];

    private static final int[] ROTATIONS = new int[LANES - 1];
    private static final long[] ROUND_CONSTANTS = new long[ROUNDS];

    private final long[] a = new long[LANES];
    private final long[] parity = new long[5];

    static {
        int x = 1;
        int y = 0;
        for (int i = 0; i < PI_LANES.length; i++) {
            int row = (2 * x + 3 * y) % 5;
            x = y;
            y = row;
            PI_LANES[i] = x + 5 * y;
            ROTATIONS[i] = (i + 1) * (i + 2) / 2 % Long.SIZE;
        }
        int register = 1;
        for (int round = 0; round < ROUNDS; round++) {
            for (int bit = 1; bit <= Long.SIZE; bit *= 2) {
                ROUND_CONSTANTS[round] |= (long) (register & 1) << (bit - 1);
                register = register << 1 ^ (register >>> 7) * 0x171;
            }
        }
    }

    Keccak512() {
        super(72, 1, 0);
    }

    @Override
    void reset() {
        Arrays.fill(a, 0);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < block.length / Long.BYTES; i++) {
            a[i] ^= (long) LONGS.get(block, Long.BYTES * i);
        }
        for (int round = 0; round < ROUNDS; round++) {
            theta();
            long moving = a[1];
            for (int i = 0; i < PI_LANES.length; i++) {
                long next = a[PI_LANES[i]];
                a[PI_LANES[i]] = Long.rotateLeft(moving, ROTATIONS[i]);
                moving = next;
            }
            for (int row = 0; row < LANES; row += 5) {
                long first = a[row];
                long second = a[row + 1];
                a[row] ^= ~second & a[row + 2];
                a[row + 1] ^= ~a[row + 2] & a[row + 3];
                a[row + 2] ^= ~a[row + 3] & a[row + 4];
                a[row + 3] ^= ~a[row + 4] & first;
                a[row + 4] ^= ~first & second;
            }
            a[0] ^= ROUND_CONSTANTS[round];
        }
    }

    private void theta() {
        for (int x = 0; x < 5; x++) {
            parity[x] = a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20];
        }
        for (int x = 0; x < 5; x++) {
            long columnEffect = parity[(x + 4) % 5] ^ Long.rotateLeft(parity[(x + 1) % 5], 1);
            for (int row = 0; row < LANES; row += 5) {
                a[row + x] ^= columnEffect;
            }
        }
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        last[last.length - 1] |= (byte) 0x80;
        compress(last, bits);
        for (int i = 0; i < 8; i++) {
            LONGS.set(out, Long.BYTES * i, a[i]);
        }
    }
}
