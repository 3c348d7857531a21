package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days of work that an upstream pool's payment is for, counted from 1970 and both included. They are stored at the end of
 * {@link EntryEvent#reason} as {@code [2026-01-30/2026-01-31]}, and removed before an application reads the event.
 * A receipt without days whose reason ends like that is followed by a space, so the operator's text is never read as days.
 */
@Internal
public record PaidDays(long first, long last) {
    private static final Pattern STORED = Pattern.compile(" ?\\[(\\d{4}-\\d\\d-\\d\\d)/(\\d{4}-\\d\\d-\\d\\d)]\\z");

    private static final Pattern LOOKALIKE = Pattern.compile("\\[\\d{4}-\\d\\d-\\d\\d/\\d{4}-\\d\\d-\\d\\d] *\\z");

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
        String reason = event.reason();
        if (of(event).isPresent()) {
            return STORED.matcher(reason).replaceFirst("");
        }
        return reason.endsWith(" ") && isLookalike(event) ? reason.substring(0, reason.length() - 1) : reason;
    }

    private static boolean isLookalike(EntryEvent event) {
        return event.kind() == EntryKind.RECEIPT
                && LOOKALIKE.matcher(event.reason()).find();
    }

    /** Returns the statement with only the operator's text as each reason. */
    public static Statement removedFrom(Statement statement) {
        return withEvents(statement, event -> withReason(event, operatorsReason(event)));
    }

    /** Returns the stored form of a statement that has only the operator's text as each reason. */
    static Statement noneIn(Statement statement) {
        return withEvents(statement, event -> store(event, Optional.empty()));
    }

    /** Returns the stored form of an event whose reason is the operator's text. Only a receipt keeps the days. */
    public static EntryEvent store(EntryEvent event, Optional<PaidDays> days) {
        if (days.isPresent() && event.kind() == EntryKind.RECEIPT) {
            return withReason(event, days.get().appendTo(event.reason()));
        }
        return isLookalike(event) ? withReason(event, event.reason() + " ") : event;
    }

    private static Statement withEvents(Statement statement, UnaryOperator<EntryEvent> change) {
        return new Statement(
                statement.account(),
                statement.fromMillis(),
                statement.toMillis(),
                statement.complete(),
                statement.opening(),
                statement.lines().stream()
                        .map(line ->
                                new StatementLine(change.apply(line.event()), line.amount(), line.parts(), line.fee()))
                        .toList());
    }

    private static EntryEvent withReason(EntryEvent event, String reason) {
        return new EntryEvent(
                event.epochMillis(), event.sequence(), event.kind(), event.reference(), event.number(), reason);
    }

    /** Returns the reason to store. */
    public String appendTo(String operatorsReason) {
        return operatorsReason + (operatorsReason.isEmpty() ? "[" : " [") + LocalDate.ofEpochDay(first) + "/"
                + LocalDate.ofEpochDay(last) + "]";
    }
}
