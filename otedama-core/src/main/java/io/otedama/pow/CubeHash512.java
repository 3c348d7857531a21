package io.otedama.pow;

/** The CubeHash16/32-512 hash function, used in X11 and Qubit. Not thread-safe. */
final class CubeHash512 extends PaddedHash {
    private static final int ROUNDS = 16;
    private static final int BLOCK = 32;
    private static final int HALF = 16;
    private static final int[] IV = computeIv();

    private final int[] x = new int[2 * HALF];

    CubeHash512() {
        super(BLOCK, 0x80, 0);
    }

    private static int[] computeIv() {
        CubeHash512 hash = new CubeHash512();
        hash.x[0] = BYTES;
        hash.x[1] = BLOCK;
        hash.x[2] = ROUNDS;
        hash.rounds(10 * ROUNDS);
        return hash.x;
    }

    @Override
    void reset() {
        System.arraycopy(IV, 0, x, 0, IV.length);
    }

    @Override
    void compress(byte[] block, long bits) {
        for (int i = 0; i < BLOCK / Integer.BYTES; i++) {
            x[i] ^= (int) INTS.get(block, Integer.BYTES * i);
        }
        rounds(ROUNDS);
    }

    /**
     * Applies rounds to the state.
     *
     * @param count must be even, because the words of the second half return to their positions only after two rounds
     */
    private void rounds(int count) {
        for (int round = 0; round < count; round += 2) {
            halfRound(7, 8, 0);
            halfRound(11, 4, 2);
            halfRound(7, 8, 3);
            halfRound(11, 4, 1);
        }
    }

    /**
     * Applies half a round. It is unrolled because the loop overhead would exceed the work.
     *
     * @param distance the distance between the words of the first half that are swapped
     * @param displacement the XOR offset by which the words of the second half are currently displaced
     */
    private void halfRound(int rotation, int distance, int displacement) {
        int other = 12 - distance;
        mixPair(0, distance, rotation, displacement);
        mixPair(1, distance, rotation, displacement);
        mixPair(2, distance, rotation, displacement);
        mixPair(3, distance, rotation, displacement);
        mixPair(other, distance, rotation, displacement);
        mixPair(other + 1, distance, rotation, displacement);
        mixPair(other + 2, distance, rotation, displacement);
        mixPair(other + 3, distance, rotation, displacement);
    }

    private void mixPair(int word, int distance, int rotation, int displacement) {
        int partner = word + distance;
        int first = x[word];
        int second = x[partner];
        int firstSum = x[HALF + (word ^ displacement)] + first;
        int secondSum = x[HALF + (partner ^ displacement)] + second;
        x[HALF + (word ^ displacement)] = firstSum;
        x[HALF + (partner ^ displacement)] = secondSum;
        x[word] = Integer.rotateLeft(second, rotation) ^ firstSum;
        x[partner] = Integer.rotateLeft(first, rotation) ^ secondSum;
    }

    @Override
    void finish(byte[] last, long bits, long length, byte[] out) {
        compress(last, bits);
        x[31] ^= 1;
        rounds(10 * ROUNDS);
        for (int i = 0; i < BYTES / Integer.BYTES; i++) {
            INTS.set(out, Integer.BYTES * i, x[i]);
        }
    }
}
