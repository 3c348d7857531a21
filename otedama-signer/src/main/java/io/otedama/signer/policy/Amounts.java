package io.otedama.signer.policy;

import java.util.Map;

/** Arithmetic on untrusted amounts. */
public final class Amounts {
    private Amounts() {}

    /** Adds two amounts, and rejects the request if one is negative or the sum overflows. */
    public static long add(long a, long b) {
        RejectedRequestException.require(a >= 0 && b >= 0, "an amount is negative");
        RejectedRequestException.require(a <= Long.MAX_VALUE - b, "the amounts overflow");
        return a + b;
    }

    /** Like {@link #add}, for all values of a map. */
    public static long total(Map<String, Long> amounts) {
        return amounts.values().stream().reduce(0L, Amounts::add);
    }

    /** Adds without failing, for an event that is already stored and for reports. */
    public static long addCapped(long a, long b) {
        return a + Math.min(b, Long.MAX_VALUE - a);
    }
}
