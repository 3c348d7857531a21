package io.otedama;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.spi.CorrectionRecord;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** Validates the arguments that several of the operator's requests have in common. */
final class RequestChecks {
    private RequestChecks() {}

    static void checkReason(ConfigChecks checks, String reason) {
        checks.require(
                !reason.isBlank() && isText(reason, CorrectionRecord.MAX_REASON_CHARS),
                "reason",
                "cannot be stored in the journal",
                "Write 1 to " + CorrectionRecord.MAX_REASON_CHARS + " ASCII characters on one line");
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
