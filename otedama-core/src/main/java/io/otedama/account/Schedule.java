package io.otedama.account;

import io.otedama.internal.StoredTimes;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;

/** How often a named account is paid. Periods are calendar periods in UTC. The constants' names are stored. */
public enum Schedule {
    /** In every payout run. */
    EVERY_RUN,
    /** At most once a day. */
    DAILY,
    /** At most once a week. Weeks begin on Monday. */
    WEEKLY,
    /** At most once a month. */
    MONTHLY;

    /** Returns the earliest time of the next payout after one at the given time, both in epoch milliseconds. */
    public long nextMillis(long lastPayoutMillis) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(lastPayoutMillis), ZoneOffset.UTC);
        return switch (this) {
            case EVERY_RUN -> 0;
            case DAILY -> startOf(day.plusDays(1));
            case WEEKLY -> startOf(day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)));
            case MONTHLY -> startOf(day.with(TemporalAdjusters.firstDayOfNextMonth()));
        };
    }

    /** Like {@link #nextMillis(long)}, but returns 0 if a wrong clock has dated the last payout in the future. */
    public long nextMillis(long lastPayoutMillis, long nowMillis) {
        return StoredTimes.isInFuture(lastPayoutMillis, nowMillis) ? 0 : nextMillis(lastPayoutMillis);
    }

    private static long startOf(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }
}
