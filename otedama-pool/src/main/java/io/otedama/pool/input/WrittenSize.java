package io.otedama.pool.input;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a size such as {@code 64MiB}, {@code 64 MB} or {@code 64m}. Every unit is a power of 1,024, as in {@code -Xmx}. */
public final class WrittenSize {
    private static final String UNITS = "kmg";
    private static final Pattern WITH_UNIT = Pattern.compile("([0-9]{1,9}) ?([" + UNITS + "])(?:i?b?)");

    private WrittenSize() {}

    /** Returns the bytes, or null if the text is not a size. A number without a unit counts bytes. */
    public static @Nullable Long parse(String text) {
        Matcher size = WITH_UNIT.matcher(WrittenNumber.stripSeparators(text).toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return WrittenNumber.parseInteger(text);
        }
        return Long.parseLong(size.group(1)) << (10 * (UNITS.indexOf(size.group(2)) + 1));
    }
}
