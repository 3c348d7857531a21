package io.otedama;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.spi.CorrectionRecord;
import org.jspecify.annotations.Nullable;

/**
 * Money that an operator moves by hand, from what one account is owed to what another one is owed.
 *
 * @param from an account of the pool, such as {@code pool:reserve}, or one that cannot be paid
 * @param to an address, or an account of the pool
 * @param amount base units; null: all that can be moved
 * @param reason kept in the journal, printable ASCII
 */
public record Correction(String from, String to, @Nullable Long amount, String reason) {
    /** Longest name of an account; a record with two of them and a reason stays small. */
    private static final int MAX_NAME_CHARS = 500;

    /**
     * @throws ConfigurationException with every mistake that can be seen without the books
     */
    public Correction {
        ConfigChecks checks = new ConfigChecks("");
        checkName(checks, "from", from);
        checkName(checks, "to", to);
        checks.require(
                amount == null || amount > 0,
                "amount",
                "is " + amount,
                "Give base units, 1 or more; leave it out for all");
        checks.require(
                !reason.isBlank() && isText(reason, CorrectionRecord.MAX_REASON_CHARS),
                "reason",
                "cannot be kept in the journal",
                "Say why in 1 to " + CorrectionRecord.MAX_REASON_CHARS + " ASCII characters, on one line");
        checks.throwIfAny();
    }

    private static void checkName(ConfigChecks checks, String key, String name) {
        boolean isName = !name.isEmpty() && isText(name, MAX_NAME_CHARS);
        checks.require(isName, key, "is no name of an account", "Copy it from the list of balances");
    }

    private static boolean isText(String text, int maxChars) {
        return text.length() <= maxChars && text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }
}
