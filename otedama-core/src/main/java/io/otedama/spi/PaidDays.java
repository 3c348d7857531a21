package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days of work that an upstream pool's payment is for, counted from 1970 and both included. They are stored at the end of
 * {@link EntryEvent#reason} as {@code [2026-01-30/2026-01-31]}, and removed before an application reads the event.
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

    /** Returns the statement with only the operator's text as each reason. */
    public static Statement removedFrom(Statement statement) {
        return new Statement(
                statement.account(),
                statement.fromMillis(),
                statement.toMillis(),
                statement.complete(),
                statement.opening(),
                statement.lines().stream()
                        .map(line ->
                                new StatementLine(withoutDays(line.event()), line.amount(), line.parts(), line.fee()))
                        .toList());
    }

    private static EntryEvent withoutDays(EntryEvent event) {
        return new EntryEvent(
                event.epochMillis(),
                event.sequence(),
                event.kind(),
                event.reference(),
                event.number(),
                operatorsReason(event));
    }

    /** Returns the reason to store. */
    public String appendTo(String operatorsReason) {
        return operatorsReason + (operatorsReason.isEmpty() ? "[" : " [") + LocalDate.ofEpochDay(first) + "/"
                + LocalDate.ofEpochDay(last) + "]";
    }
}
