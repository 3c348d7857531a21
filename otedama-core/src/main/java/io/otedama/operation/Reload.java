package io.otedama.operation;

/**
 * How a remedy asks the operator to apply changed settings. A reload keeps the Stratum ports open, so that miners do not move to
 * their backup pool, but only a pool that runs as a program of its own can be reloaded.
 */
public final class Reload {
    private static final String RESTART = "restart the pool";
    private static volatile String advice = RESTART;

    private Reload() {}

    /** Returns the words that end a sentence such as "Set wallet, and". */
    public static String advice() {
        return advice;
    }

    /**
     * Like {@link Invocation#applyToProcess}, only for a program that has the JVM to itself, and before it builds any message.
     *
     * @param means completes "reload the pool"
     */
    public static void enable(String means) {
        advice = "reload the pool " + means;
    }

    /** For a pool that turns out to have no data directory, through which a replacement would find it. */
    public static void disable() {
        advice = RESTART;
    }
}
