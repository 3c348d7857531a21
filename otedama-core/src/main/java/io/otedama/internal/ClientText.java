package io.otedama.internal;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Operations on a client's text that take linear time and throw no exception, whatever it contains. */
public final class ClientText {
    private static final int MAX_NUMBER_CHARS = 24;

    /** The exponent is limited because 1e999999999 would be a very large number. */
    private static final Pattern NUMBER = Pattern.compile("(?:[0-9]++\\.?[0-9]*+|\\.[0-9]++)(?:[eE][+-]?[0-9]{1,2})?");

    private ClientText() {}

    /** Returns at most the first {@code maxChars} characters. */
    public static String head(String text, int maxChars) {
        return text.substring(0, Math.min(text.length(), maxChars));
    }

    /** Converts each character by itself, because {@link String#toLowerCase} takes quadratic time for U+0130 and U+03A3. */
    public static String lowerCase(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = Character.toLowerCase(chars[i]);
        }
        return new String(chars);
    }

    /** Parses an unsigned decimal number of at most {@value #MAX_NUMBER_CHARS} characters. Returns null for any other text. */
    public static @Nullable BigDecimal number(String text) {
        return text.length() <= MAX_NUMBER_CHARS && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }
}
