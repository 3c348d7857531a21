package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/** Converts and checks the API's timestamps, which are milliseconds since 1970. */
public final class EpochMillis {
    /** A start time below this can only mean "from the beginning"; a larger number may be a year given by mistake. */
    private static final long BEGINNING_BELOW = 1_000;

    /** 2000-01-01. Years, compact dates and Unix seconds are all smaller. */
    private static final long EARLIEST = 946_684_800_000L;

    /** In the year 2286. Microseconds and compact times such as 20261231235959 are larger. */
    private static final long LATEST_START = 10_000_000_000_000L;

    private EpochMillis() {}

    /** Converts the engine's 0 for "never" to the null that JSON uses. */
    static @Nullable Long orNull(long epochMillis) {
        return epochMillis <= 0 ? null : epochMillis;
    }

    /**
     * Returns the start or end of a period if it is plausible as epoch milliseconds. A value in another unit would
     * select the wrong period, usually an empty one.
     *
     * @param isEnd whether it is the end, which may lie arbitrarily far in the future
     * @throws IllegalArgumentException if the number is implausible
     */
    public static long requirePlausible(long number, boolean isEnd) {
        boolean isCompactTime = Long.toString(number).matches("20\\d{12}");
        boolean isPlausible = isEnd
                ? number >= EARLIEST && !isCompactTime
                : number < BEGINNING_BELOW || (number >= EARLIEST && number < LATEST_START);
        if (!isPlausible) {
            throw new IllegalArgumentException("'" + number
                    + "' is not a plausible number of milliseconds since 1970, such as 1769817600000 for 2026-01-31");
        }
        return number;
    }
}
