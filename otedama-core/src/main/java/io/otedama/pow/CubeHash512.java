package io.otedama.pow;

/** The CubeHash16/32-512 hash function, used in X11 and Qubit. Not thread-safe. */
final class CubeHash512 extends PaddedHash {
    private static final int ROUNDS = 16;
    private static final int BLOCK = 32;
    private static final int HALF = 16;
    private static final int[] START = start();

    private final int[] x = new int[2 * HALF];

    CubeHash512() {
        super(BLOCK, 0x80, 0);
    }

    private static int[] start() {
        CubeHash512 hash = new CubeHash512();
        hash.x[0] = BYTES;
        hash.x[1] = BLOCK;
        hash.x[2] = ROUNDS;
        hash.rounds(10 * ROUNDS);
        return hash.x;
    }

    @Override
    void begin() {
        System.arraycopy(START, 0, x, 0, START.length);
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
            half(7, 8, 0);
            half(11, 4, 2);
            half(7, 8, 3);
            half(11, 4, 1);
        }
    }

    /**
     * Applies half a round. It is unrolled because the loop overhead would exceed the work.
     *
     * @param distance the distance between the words of the first half that are swapped
     * @param moved the XOR offset by which the words of the second half are currently displaced
     */
    private void half(int rotation, int distance, int moved) {
        int other = 12 - distance;
        pair(0, distance, rotation, moved);
        pair(1, distance, rotation, moved);
        pair(2, distance, rotation, moved);
        pair(3, distance, rotation, moved);
        pair(other, distance, rotation, moved);
        pair(other + 1, distance, rotation, moved);
        pair(other + 2, distance, rotation, moved);
        pair(other + 3, distance, rotation, moved);
    }

    private void pair(int word, int distance, int rotation, int moved) {
        int partner = word + distance;
        int first = x[word];
        int second = x[partner];
        int firstSum = x[HALF + (word ^ moved)] + first;
        int secondSum = x[HALF + (partner ^ moved)] + second;
        x[HALF + (word ^ moved)] = firstSum;
        x[HALF + (partner ^ moved)] = secondSum;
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
