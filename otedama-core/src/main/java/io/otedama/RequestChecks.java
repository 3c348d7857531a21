package io.otedama;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.spi.CorrectionRecord;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the arguments that several of the operator's requests have in common. */
final class RequestChecks {
    /**
     * Matches what would break or disguise a line of a statement: controls, line separators and changes of the writing
     * direction. Lone surrogates and the replacement character show that the text was damaged on its way here.
     */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}\\x{fffd}]");

    private RequestChecks() {}

    static void checkReason(ConfigChecks checks, String reason) {
        checks.require(
                !reason.isBlank()
                        && reason.length() <= CorrectionRecord.MAX_REASON_CHARS
                        && !UNPRINTABLE.matcher(reason).find(),
                "reason",
                "is blank, too long, or has a line break or another unprintable character",
                "Write 1 to " + CorrectionRecord.MAX_REASON_CHARS
                        + " characters on one line. On the command line, letters beyond ASCII need a UTF-8 locale");
    }

    static void checkReference(ConfigChecks checks, @Nullable String reference) {
        checks.require(
                reference == null || (!reference.isBlank() && isText(reference, Correction.MAX_REFERENCE_CHARS)),
                "reference",
                "is blank, too long or not printable ASCII",
                "Use 1 to " + Correction.MAX_REFERENCE_CHARS + " ASCII characters, or omit it");
    }

    /** Returns whether the text is printable ASCII of at most this length. */
    static boolean isText(String text, int maxChars) {
        return text.length() <= maxChars && text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    static void checkDays(ConfigChecks checks, LocalDate from, LocalDate to) {
        checks.require(!to.isBefore(from), "to", "is before the first day", "Give the last day of the range");
    }

    /** @throws ConfigurationException with that key, if the text is not a date such as {@code 2026-01-31} */
    static LocalDate date(String key, String text) {
        try {
            return LocalDate.parse(text.strip());
        } catch (DateTimeParseException e) {
            throw new ConfigurationException(key, "is not a date", "Write it as 2026-01-31");
        }
    }
}
