package io.otedama.simulation.world;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Converts between SHA-256d share difficulties and expected hashes per share. */
public final class Difficulties {
    private static final BigDecimal HASHES_AT_DIFFICULTY_ONE = BigDecimal.valueOf(1L << 32);
    private static final MathContext DIGITS = new MathContext(15, RoundingMode.DOWN);

    private Difficulties() {}

    public static String ofWork(long work) {
        return BigDecimal.valueOf(work).divide(HASHES_AT_DIFFICULTY_ONE, DIGITS).toPlainString();
    }

    public static long workOf(double difficulty) {
        return Math.max(1, (long) (difficulty * 0x1p32 * 65_536 / 65_535));
    }
}
