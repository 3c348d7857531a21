package io.otedama.internal;

/** Writes a number with the words that must agree with it, for messages. */
public final class Plurals {
    private Plurals() {}

    /** Returns "1 block" or "2 blocks", for a noun whose plural adds an s. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Returns "1 address is" or "2 addresses are". */
    public static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }
}
