package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days of work that an upstream pool's payment is for, counted from 1970 and both included. They are stored at the end of
 * {@link EntryEvent#reason} as {@code [2026-01-30/2026-01-31]}, so that an application's own query store keeps them too.
 */
@Internal
public record PaidDays(long first, long last) {
    private static final Pattern STORED = Pattern.compile(" ?\\[(\\d{4}-\\d\\d-\\d\\d)/(\\d{4}-\\d\\d-\\d\\d)]\\z");

    /** Returns empty for other kinds of event, and for a receipt that was stored without its days. */
    public static Optional<PaidDays> of(EntryEvent event) {
        Matcher stored = STORED.matcher(event.reason());
        if (event.kind() != EntryKind.RECEIPT || !stored.find()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new PaidDays(
                    LocalDate.parse(stored.group(1)).toEpochDay(),
                    LocalDate.parse(stored.group(2)).toEpochDay()));
        } catch (DateTimeException operatorsOwnText) {
            return Optional.empty();
        }
    }

    /** Returns an event's reason without the days. */
    public static String operatorsReason(EntryEvent event) {
        return of(event).isPresent() ? STORED.matcher(event.reason()).replaceFirst("") : event.reason();
    }

    /** Returns the reason to store. */
    public String appendTo(String operatorsReason) {
        return operatorsReason + (operatorsReason.isEmpty() ? "[" : " [") + LocalDate.ofEpochDay(first) + "/"
                + LocalDate.ofEpochDay(last) + "]";
    }
}
