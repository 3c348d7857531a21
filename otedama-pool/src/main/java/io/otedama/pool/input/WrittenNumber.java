package io.otedama.pool.input;

import io.otedama.internal.WrittenDecimals;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses decimal integers in settings and options. Leading zeros do not mean octal ({@code 010} is ten), and
 * underscores may group digits ({@code 1_000_000}).
 */
public final class WrittenNumber {
    private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,18}");

    private WrittenNumber() {}

    /** Parses an integer; null if the text is not one, or has more than 18 digits. */
    public static @Nullable Long parseInteger(String text) {
        String digits = stripSeparators(text.strip());
        return INTEGER.matcher(digits).matches() ? Long.valueOf(digits) : null;
    }

    /** Removes the underscores that group digits. */
    public static String stripSeparators(String text) {
        return WrittenDecimals.stripUnderscores(text);
    }

    /** Parses an option's integer whose magnitude is at most {@code max}, as a picocli converter. */
    public static long parseOption(long max, String text) {
        Long number = parseInteger(text);
        if (number == null || Math.abs(number) > max) {
            throw new TypeConversionException("'" + text + "' is not a whole number. Write digits alone");
        }
        return number;
    }
}
