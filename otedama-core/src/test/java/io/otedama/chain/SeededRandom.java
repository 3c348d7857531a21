package io.otedama.chain;

import java.util.Random;

/**
 * Reproducible random test data. Every randomised test takes its seed from here, which prints it. The seed is the system
 * property {@code otedama.seed}, else the environment variable {@code TEST_SEED}, else a new one for each call.
 */
public final class SeededRandom extends Random {
    private static final long serialVersionUID = 1L;

    private SeededRandom(long seed) {
        super(seed);
    }

    public static SeededRandom forTest(Class<?> test) {
        return new SeededRandom(seedFor(test));
    }

    /** Returns and prints the seed for a test that builds its own generator. */
    public static long seedFor(Class<?> test) {
        String chosen = System.getProperty("otedama.seed", System.getenv("TEST_SEED"));
        long seed = chosen == null || chosen.isBlank() ? System.nanoTime() : Long.parseLong(chosen.strip());
        System.out.println(test.getSimpleName() + ": -Dotedama.seed=" + seed);
        return seed;
    }

    /**
     * Returns the number of rounds for a long randomised test: {@code few} in a normal build, {@code all} with the
     * profile {@code long-runs}.
     */
    public static int rounds(int few, int all) {
        return Boolean.getBoolean("otedama.long-runs") ? all : few;
    }

    public byte[] bytes(int count) {
        byte[] out = new byte[count];
        nextBytes(out);
        return out;
    }
}
