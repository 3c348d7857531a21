package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.internal.Calls;
import io.otedama.security.PasswordList;
import io.otedama.security.RepeatLog;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The difficulty options in a miner's password ({@link PasswordList}) or user name. Keys are case-insensitive, and the
 * last valid value of a key applies. An invalid value is ignored and reported in the remark. Only the first
 * {@value #MAX_CHARS} characters of a password are read.
 *
 * @param fixed {@code d=} or {@code diff=}: a fixed difficulty that vardiff does not adjust
 * @param start {@code sd=}: the starting difficulty
 * @param minimum {@code md=}: the minimum difficulty
 * @param remark a message about an invalid option; empty if there is none
 */
@Internal
public record PasswordOptions(
        @Nullable Difficulty fixed,
        @Nullable Difficulty start,
        @Nullable Difficulty minimum,
        String remark) {
    /**
     * The maximum number of password characters parsed, so that a very long password cannot force thousands of numbers
     * to be parsed.
     */
    static final int MAX_CHARS = 256;

    /** Matches a thousands separator, so that {@code d=500,000} means half a million rather than 500. */
    private static final Pattern THOUSANDS_SEPARATOR = Pattern.compile("(?<=[0-9]),(?=[0-9]{3}(?![^,; ]))");

    /**
     * Matches an option in the user name, such as {@code .d=4096}. A dot ends the option, unless it is a decimal point.
     */
    private static final Pattern OPTION_IN_NAME =
            Pattern.compile("(?i)(?<=[^a-z0-9])(d|diff|sd|md)=[^.,;]*(?:(?<=[0-9=])\\.[0-9]+)?");

    /**
     * Parses the difficulty options of a login.
     *
     * @param user the user name as sent
     * @param password the password as sent; its options override those in the user name
     */
    public static PasswordOptions parse(String user, String password) {
        StringBuilder options = new StringBuilder();
        if (user.indexOf('=') >= 0) {
            OPTION_IN_NAME
                    .matcher(user)
                    .results()
                    .forEach(part -> options.append(part.group()).append(';'));
        }
        return parseOptions(options.append(password, 0, Math.min(password.length(), MAX_CHARS))
                .toString());
    }

    private static PasswordOptions parseOptions(String options) {
        Difficulty fixed = null;
        Difficulty start = null;
        Difficulty minimum = null;
        String remark = "";
        String normalised = options.indexOf(',') < 0
                ? options
                : THOUSANDS_SEPARATOR.matcher(options).replaceAll("");
        for (Map.Entry<String, String> option : PasswordList.read(normalised)) {
            if (!PasswordList.DIFFICULTY_KEYS.contains(option.getKey())) {
                continue;
            }
            Difficulty value = parseDifficulty(option.getValue());
            if (value == null) {
                remark = remark(option.getKey() + "=" + option.getValue());
                continue;
            }
            switch (option.getKey()) {
                case "sd" -> start = value;
                case "md" -> minimum = value;
                default -> fixed = value;
            }
        }
        for (String word : PasswordList.words(normalised)) {
            remark = PasswordList.resemblesDifficulty(word) ? remark(word) : remark;
        }
        return new PasswordOptions(fixed, start, minimum, remark);
    }

    private static String remark(String option) {
        return "'" + RepeatLog.clean(option)
                + "' is not a valid difficulty option; use d=, sd= or md= with a number, such as d=1024";
    }

    private static @Nullable Difficulty parseDifficulty(String text) {
        // Limit the digits before parsing, because 1e999999999 would be a very large BigDecimal.
        if (text.length() > 24 || !text.matches("[0-9]*\\.?[0-9]*([eE][+-]?[0-9]{1,2})?")) {
            return null;
        }
        return Calls.parsed(() -> Difficulty.of(text)).orElse(null);
    }
}
