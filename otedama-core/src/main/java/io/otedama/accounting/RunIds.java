package io.otedama.accounting;

/**
 * The ids of regional servers' runs. A server's coinbases carry its run where a main pool's carry the boot number, so each
 * id begins with a marker by which the main pool recognises the reward of a block that never reached it.
 */
public final class RunIds {
    /** The upper three bytes. */
    private static final long MARKER = 0x4f_d7_9c;

    private static final int RANDOM_BITS = 40;

    private RunIds() {}

    /** Returns a positive id that has the lower bits of a random number. */
    public static long of(long random) {
        return (MARKER << RANDOM_BITS) | (random & ((1L << RANDOM_BITS) - 1));
    }

    /** Returns whether a number has the marker. The ids of older versions are entirely random. */
    public static boolean isMarked(long number) {
        return number >>> RANDOM_BITS == MARKER;
    }
}
