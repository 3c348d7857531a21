package io.otedama.gateway.view;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The period of a report, in milliseconds since 1970. It excludes {@code to}. */
public record ReportPeriod(long from, long to) {
    /**
     * Parses a month such as {@code 2026-01}, or else a start and an end as {@link StatementView#parseTime} does. The end
     * defaults to that of the current month, and the start to the first of the month in which the period ends.
     *
     * @throws IllegalArgumentException if a text is invalid, or they do not form a period
     */
    public static ReportPeriod parse(
            @Nullable String month, @Nullable String from, @Nullable String to, long nowMillis) {
        if (month != null && (from != null || to != null)) {
            throw new IllegalArgumentException("a month cannot be combined with 'from' or 'to'");
        }
        YearMonth last = month == null ? monthOf(nowMillis) : parseMonth(month.strip());
        long end = to == null ? startOf(last.plusMonths(1)) : StatementView.parseTime(to, true);
        long start = from == null ? startOf(monthOf(Math.max(1, end) - 1)) : StatementView.parseTime(from, false);
        if (end <= start) {
            throw new IllegalArgumentException("the period must end after its start, " + Instant.ofEpochMilli(start));
        }
        return new ReportPeriod(start, end);
    }

    private static YearMonth parseMonth(String text) {
        if (!text.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw new IllegalArgumentException("'" + text + "' is not a month such as 2026-01");
        }
        return YearMonth.parse(text);
    }

    private static YearMonth monthOf(long millis) {
        return YearMonth.from(Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC));
    }

    private static long startOf(YearMonth month) {
        return TimeUnit.DAYS.toMillis(month.atDay(1).toEpochDay());
    }
}
