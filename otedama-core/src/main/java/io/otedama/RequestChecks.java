package io.otedama;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.spi.CorrectionRecord;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;

/** Validates the arguments that several of the operator's requests have in common. */
final class RequestChecks {
    private RequestChecks() {}

    static void checkReason(ConfigChecks checks, String reason) {
        checks.require(
                !reason.isBlank()
                        && reason.length() <= CorrectionRecord.MAX_REASON_CHARS
                        && reason.chars().allMatch(c -> c >= ' ' && c <= '~'),
                "reason",
                "cannot be stored in the journal",
                "Write 1 to " + CorrectionRecord.MAX_REASON_CHARS + " ASCII characters on one line");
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
