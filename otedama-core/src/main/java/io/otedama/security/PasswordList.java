package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.internal.ClientText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the options that miners put in the Stratum password: {@code key=value} pairs separated by commas, semicolons
 * or spaces. Stateless.
 *
 * <p>A password may be as long as its message, but only its first {@value #MAX_CHARS} characters are searched. A word counts with
 * at most {@value #MAX_WORD_CHARS} of them, so that options may follow a long token. The miner is told if more follow.
 */
@Internal
public final class PasswordList {
    /** The option keys that request a difficulty. */
    public static final Set<String> DIFFICULTY_KEYS = Set.of("d", "diff", "difficulty", "sd", "md");

    /** Enough for the addresses of twenty coins. */
    static final int MAX_CHARS = 1_024;

    /** More than any option or address has. */
    static final int MAX_WORD_CHARS = 256;

    private static final String LIMIT_REMARK = "addresses and options after the first " + MAX_CHARS
            + " characters of the password are ignored: put them first";

    /** No address is shorter. */
    private static final int MIN_ADDRESS_CHARS = 25;

    /**
     * Matches {@code DOGE:ADDRESS} and {@code d:500}, which are read as {@code DOGE=ADDRESS} and {@code d=500}, but not
     * a password such as {@code bob:secret}.
     */
    private static final Pattern COLON_OPTION = Pattern.compile("([A-Za-z-]+)\\s*:\\s*([0-9.]+|[A-Za-z0-9]{25,})");

    /** Matches a key that is safe to show in a warning. Anything else could be part of a secret. */
    private static final Pattern KEY = Pattern.compile("(?i)[a-z][a-z_-]{0,15}");

    /** Matches a difficulty option without an equals sign, such as {@code d500} or {@code diff 64k}. */
    private static final Pattern DIFFICULTY_WITHOUT_EQUALS =
            Pattern.compile("(?i)(d|diff|difficulty|sd|md)[ :]*[0-9][0-9.]*[kmgt]?");

    private PasswordList() {}

    /**
     * The part of a password that is searched. Reading it gives the same result as reading the password.
     *
     * @param remark a warning if words were left out, and otherwise empty
     */
    @Internal
    public record Searched(String text, String remark) {}

    /** Applies the limits to a password. */
    public static Searched searched(String password) {
        if (password.length() <= MAX_WORD_CHARS) {
            return new Searched(password, "");
        }
        StringBuilder part = new StringBuilder();
        int start = 0;
        while (start < password.length()) {
            int end = wordEnd(password, start);
            boolean isWord = end > start;
            int chars = isWord ? Math.min(end - start, MAX_WORD_CHARS) : 1;
            if (part.length() + chars <= MAX_CHARS) {
                part.append(password, start, start + chars);
            } else if (isWord) {
                return new Searched(part.toString(), LIMIT_REMARK);
            }
            start = isWord ? end : start + 1;
        }
        return new Searched(part.toString(), "");
    }

    /** Returns the index of the first separator from {@code start} on, or the password's length. */
    static int wordEnd(String password, int start) {
        int end = start;
        while (end < password.length() && !isSeparator(password.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Returns true for a comma, a semicolon and ASCII whitespace. */
    static boolean isSeparator(char c) {
        return c <= ';' && (c == ',' || c == ';' || isSpace(c));
    }

    private static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** Returns whether a word is a difficulty option that lacks its equals sign. */
    public static boolean resemblesDifficulty(String word) {
        return DIFFICULTY_WITHOUT_EQUALS.matcher(word).matches();
    }

    /** Returns the {@code key=value} options in order, with lower-case keys. Other words are skipped. */
    public static List<Map.Entry<String, String>> read(String password) {
        List<Map.Entry<String, String>> options = new ArrayList<>();
        for (String option : split(password)) {
            int equals = delimiterIndex(option);
            if (equals > 0) {
                String key = ClientText.lowerCase(option.substring(0, equals).trim());
                options.add(Map.entry(key, option.substring(equals + 1).trim()));
            }
        }
        return options;
    }

    /** Returns the words that are not {@code key=value} options. */
    public static List<String> words(String password) {
        List<String> words = new ArrayList<>();
        for (String option : split(password)) {
            if (delimiterIndex(option) <= 0 && !option.isBlank()) {
                words.add(option.trim());
            }
        }
        return words;
    }

    /** Returns whether this looks like an option other than those in {@link #DIFFICULTY_KEYS}. */
    public static boolean isOtherWish(String key, String value) {
        return !value.isEmpty()
                && KEY.matcher(key).matches()
                && !DIFFICULTY_KEYS.contains(key.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns a warning that lists the unrecognised options and the supported ones.
     *
     * @param unrecognised the unrecognised keys and addresses
     * @param tickers the tickers of the chains for which a miner can give an address
     * @return an empty string if everything was recognised
     */
    public static String remark(Collection<String> unrecognised, Collection<String> tickers) {
        if (unrecognised.isEmpty()) {
            return "";
        }
        String tickerOptions =
                tickers.stream().map(ticker -> ", " + ticker + "=ADDRESS").collect(Collectors.joining());
        return "not understood: " + String.join(" ", unrecognised) + "; the password can hold d=, sd=, md="
                + tickerOptions;
    }

    /** Joins two warnings, either of which may be empty. */
    public static String join(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
    }

    /** Splits a password into options, which may have whitespace around them. */
    private static List<String> split(String password) {
        String text = searched(password).text;
        List<String> options = new ArrayList<>();
        int start = 0;
        int end = wordEnd(text, 0);
        while (end < text.length()) {
            boolean isSpace = isSpace(text.charAt(end));
            int next = isSpace ? skip(text, end, PasswordList::isSpace) : end + 1;
            if (!isSpace || separatesOptions(text, end, next)) {
                options.add(text.substring(start, end));
                start = next;
            }
            end = wordEnd(text, next);
        }
        options.add(text.substring(start));
        return options;
    }

    /** Whitespace around an equals sign or inside a number is not a separator. */
    private static boolean separatesOptions(String text, int spaceStart, int next) {
        int keyEnd = skip(text, next, c -> isLetterOrDigit(c) || c == '_' || c == '-');
        if (keyEnd > next && text.startsWith("=", skip(text, keyEnd, PasswordList::isSpace))) {
            return true;
        }
        int wordChars = skip(text, next, PasswordList::isLetterOrDigit) - next;
        boolean isValue = text.startsWith("=", spaceStart - 1) || text.startsWith(":", spaceStart - 1);
        return !isValue && (wordChars >= MIN_ADDRESS_CHARS || (wordChars > 0 && text.charAt(next) > '9'));
    }

    private static boolean isLetterOrDigit(int c) {
        return c < 0x80 && Character.isLetterOrDigit(c);
    }

    /** Returns the index of the first character from {@code start} on that does not match. */
    private static int skip(String text, int start, IntPredicate matches) {
        int end = start;
        while (end < text.length() && matches.test(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static int delimiterIndex(String option) {
        int equals = option.indexOf('=');
        int colon = option.indexOf(':');
        return equals < 0 && colon >= 0 && COLON_OPTION.matcher(option.trim()).matches() ? colon : equals;
    }
}
