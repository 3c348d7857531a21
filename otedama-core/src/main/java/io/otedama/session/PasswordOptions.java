package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.internal.ClientText;
import io.otedama.security.PasswordList;
import io.otedama.security.RepeatLog;
import java.math.BigDecimal;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The difficulty options in a miner's password ({@link PasswordList}) or user name. Keys are case-insensitive, and the
 * last valid value of a key applies. An invalid value is ignored and reported in the remark. So is the part of a very long
 * password that is not searched.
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
    private static final PasswordOptions NONE = new PasswordOptions(null, null, null, "");

    /** Matches a thousands separator, so that {@code d=500,000} means half a million rather than 500. */
    private static final Pattern THOUSANDS_SEPARATOR = Pattern.compile(",(?<=[0-9],)(?=[0-9]{3}(?![^,; ]))");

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
        PasswordOptions inName = user.indexOf('=') < 0
                ? NONE
                : NONE.overriddenBy(OPTION_IN_NAME
                        .matcher(user)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(";")));
        PasswordList.Searched searched = PasswordList.searched(password);
        PasswordOptions all = inName.overriddenBy(searched.text());
        return new PasswordOptions(all.fixed, all.start, all.minimum, PasswordList.join(searched.remark(), all.remark));
    }

    private PasswordOptions overriddenBy(String options) {
        Difficulty newFixed = fixed;
        Difficulty newStart = start;
        Difficulty newMinimum = minimum;
        String invalid = "";
        String normalised = options.indexOf(',') < 0
                ? options
                : THOUSANDS_SEPARATOR.matcher(options).replaceAll("");

        for (Map.Entry<String, String> option : PasswordList.read(normalised)) {
            if (!PasswordList.DIFFICULTY_KEYS.contains(option.getKey())) {
                continue;
            }
            Difficulty value = parseDifficulty(option.getValue());
            if (value == null) {
                invalid = option.getKey() + "=" + option.getValue();
                continue;
            }
            switch (option.getKey()) {
                case "sd" -> newStart = value;
                case "md" -> newMinimum = value;
                default -> newFixed = value;
            }
        }
        for (String word : PasswordList.words(normalised)) {
            invalid = PasswordList.resemblesDifficulty(word) ? word : invalid;
        }
        return new PasswordOptions(newFixed, newStart, newMinimum, invalid.isEmpty() ? remark : remark(invalid));
    }

    private static String remark(String option) {
        return "'" + RepeatLog.clean(option)
                + "' is not a valid difficulty option; use d=, sd= or md= with a number, such as d=1024";
    }

    private static @Nullable Difficulty parseDifficulty(String text) {
        BigDecimal number = ClientText.number(text);
        return number == null || number.signum() == 0 ? null : Difficulty.of(number);
    }
}
