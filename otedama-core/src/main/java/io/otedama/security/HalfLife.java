package io.otedama.security;

/**
 * Exponential decay in integer arithmetic: after k sixteenths of a half-life, {@code amount * 2^(-k/16)} remains.
 * Time advances in whole sixteenths and the remainder carries over, so the result does not depend on how often it
 * is computed.
 */
final class HalfLife {
    /** The number of steps into which a half-life is divided. */
    static final int STEPS = 16;

    /** The largest amount that can be decayed without overflow. */
    static final long MAX_AMOUNT = 1L << 31;

    /** 2^32 * 2^(-k/16). */
    private static final long[] FACTORS = {
        4294967296L, 4112874773L, 3938502376L, 3771522796L, 3611622603L, 3458501653L, 3311872529L, 3171459999L,
        3037000500L, 2908241642L, 2784941738L, 2666869345L, 2553802834L, 2445529972L, 2341847524L, 2242560872L
    };

    private HalfLife() {}

    /** Returns the number of whole steps in the elapsed time. */
    static long steps(long elapsedMillis, long halfLifeMillis) {
        return Math.max(elapsedMillis, 0) / stepMillis(halfLifeMillis);
    }

    static long stepMillis(long halfLifeMillis) {
        return Math.max(halfLifeMillis / STEPS, 1);
    }

    /** Returns what remains of an amount, at most {@link #MAX_AMOUNT}, after the given number of steps. */
    static long decay(long amount, long steps) {
        long halfLives = steps / STEPS;
        return halfLives >= Long.SIZE ? 0 : ((amount * FACTORS[(int) (steps % STEPS)]) >>> 32) >>> halfLives;
    }
}
