package io.otedama;

import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The operator's decision to distribute a payment from an upstream pool, which could not be matched to work
 * automatically, among those who mined on a range of days. A day is named after the UTC date on which it begins.
 *
 * @param address the wallet address that received the payment; may be null unless the transaction pays several such
 *     addresses
 * @param from the first day
 * @param to the last day, which is included
 * @param reason kept in the journal; printable ASCII
 */
public record Assignment(Hash256 txid, @Nullable String address, LocalDate from, LocalDate to, String reason) {

    /**
     * @throws io.otedama.error.ConfigurationException listing every invalid argument
     */
    public Assignment {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(!to.isBefore(from), "to", "is before the first day", "Give the last day of the range");
        TreasuryRules.checkReason(checks, reason);
        checks.throwIfAny();
    }

    /**
     * Creates an assignment from dates such as {@code 2026-01-31}.
     *
     * @throws ConfigurationException if an argument is invalid
     */
    public static Assignment parse(Hash256 txid, @Nullable String address, String from, String to, String reason) {
        return new Assignment(txid, address, date("from", from), date("to", to), reason);
    }

    private static LocalDate date(String key, String text) {
        try {
            return LocalDate.parse(text.strip());
        } catch (DateTimeParseException e) {
            throw new ConfigurationException(key, "is not a date", "Write it as 2026-01-31");
        }
    }
}
