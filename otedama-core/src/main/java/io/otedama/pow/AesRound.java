package io.otedama.pow;

/**
 * The AES round function, a building block of ECHO, Groestl and SHAvite-3. Words are little-endian, as in their
 * specifications.
 */
final class AesRound {
    /** The S-box. */
    static final int[] S_BOX = createSBox();

    /** The T-tables: a byte's contribution to its output column, for each row. */
    private static final int[] ROW_0 = createTable(0);

    private static final int[] ROW_1 = createTable(1);
    private static final int[] ROW_2 = createTable(2);
    private static final int[] ROW_3 = createTable(3);

    private AesRound() {}

    /** Multiplies a byte by 2 in the AES field GF(2^8). */
    static int xtime(int value) {
        return (value << 1 ^ (value >>> 7) * 0x11b) & 0xff;
    }

    private static int[] createSBox() {
        int[] box = new int[256];
        int power = 1;
        int inverse = 1;
        do {
            power ^= xtime(power); // Multiply by 3, which generates the field's multiplicative group.
            inverse ^= inverse << 1; // Divide by 3.
            inverse ^= inverse << 2;
            inverse ^= inverse << 4;
            inverse = (inverse ^ (inverse >>> 7 & 1) * 0x09) & 0xff;
            int spread = inverse * 0x101;
            box[power] = (inverse ^ spread >>> 7 ^ spread >>> 6 ^ spread >>> 5 ^ spread >>> 4 ^ 0x63) & 0xff;
        } while (power != 1);
        box[0] = 0x63;
        return box;
    }

    private static int[] createTable(int number) {
        int[] row = new int[256];
        for (int i = 0; i < row.length; i++) {
            int value = S_BOX[i];
            int doubled = xtime(value);
            row[i] = Integer.rotateLeft(doubled | value << 8 | value << 16 | (doubled ^ value) << 24, 8 * number);
        }
        return row;
    }

    /**
     * Computes one column of the next state, without the round key. The arguments are the current columns, starting
     * with the one in the same position.
     */
    static int column(int a, int b, int c, int d) {
        return ROW_0[a & 0xff] ^ ROW_1[b >>> 8 & 0xff] ^ ROW_2[c >>> 16 & 0xff] ^ ROW_3[d >>> 24];
    }
}
