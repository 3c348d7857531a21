package io.otedama.contract.internal;

/** The seeds of randomised tests. */
public final class Seeds {
    private Seeds() {}

    /**
     * Prints and returns a test's seed: the system property {@code otedama.seed}, else the environment variable
     * {@code TEST_SEED}, else a new one for each call.
     */
    public static long of(Class<?> test) {
        String chosen = System.getProperty("otedama.seed", System.getenv("TEST_SEED"));
        long seed = chosen == null || chosen.isBlank() ? System.nanoTime() : Long.parseLong(chosen.strip());
        System.out.println(test.getSimpleName() + ": -Dotedama.seed=" + seed);
        return seed;
    }
}
