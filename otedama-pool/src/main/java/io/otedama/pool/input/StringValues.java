package io.otedama.pool.input;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the raw values of a {@link Section} to strings. It cleans up what pasting from a web page or a shell leaves
 * behind. A method returns null for an absent value, or after recording why a value is invalid. Not thread-safe.
 */
final class StringValues {
    private static final Invisible IN_SETTINGS = Invisible.of("\\p{Z}\\p{C}");

    /**
     * Scripts and emoji need joiners and tag characters, and emoji that are newer than this JVM count as unassigned.
     */
    private static final Invisible IN_LABELS =
            Invisible.of("[\\p{Z}\\p{C}&&[^\\p{Cn}\\u200c\\u200d\\x{e0020}-\\x{e007f}]]");

    private static final Pattern ODD_BLANK = Pattern.compile("[\\h&&[^ \t]]");

    /** The longest value. It bounds the work of every parser that a value is handed to. */
    private static final int MAX_VALUE_CHARS = 8_192;

    private final Problems problems;
    private final EnvironmentText environment;

    /** Finds the characters that are stripped from the edges of a value, and rejected inside it. */
    private record Invisible(Pattern inside, Pattern edges) {
        static Invisible of(String characters) {
            String one = "[" + characters + "]";
            return new Invisible(
                    Pattern.compile("[" + one + "&&[^ ]]"),
                    Pattern.compile("^" + one + "+|(?<!" + one + ")" + one + "++$"));
        }
    }

    StringValues(Problems problems, EnvironmentText environment) {
        this.problems = problems;
        this.environment = environment;
    }

    /**
     * Returns the value as it was written, with references to the environment expanded.
     *
     * @param expected what to write instead, in case the value is a list or a section
     */
    @Nullable
    String exact(String key, @Nullable Object value, String expected) {
        if (value == null) {
            return null;
        }
        if (value instanceof Map || value instanceof List) {
            problems.add(key, "is " + Section.describeType(value), "Write " + expected);
            return null;
        }
        String text = value.toString();
        if (isTooLong(key, text)) {
            return null;
        }
        if (EnvironmentText.hasUndecodableChars(text)) {
            problems.add(key, "has characters that this locale cannot represent", EnvironmentText.LOCALE_REMEDY);
            return null;
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            problems.add(
                    key,
                    "has a control character",
                    "Use 'single quotes': in double quotes a backslash starts an escape sequence");
            return null;
        }
        return value instanceof EnvironmentSettings.Text line && !line.expandsReferences()
                ? text
                : environment.expand(key, text, problems);
    }

    /** Records a problem if the text is too long. */
    boolean isTooLong(String key, String text) {
        if (text.length() > MAX_VALUE_CHARS) {
            problems.add(key, "has " + text.length() + " characters", "Use at most " + MAX_VALUE_CHARS);
        }
        return text.length() > MAX_VALUE_CHARS;
    }

    /** Like {@link #exact}, without the quotes and invisible characters around the value. Those inside it are an error. */
    @Nullable
    String text(String key, @Nullable Object value, String expected) {
        return text(key, value, expected, IN_SETTINGS);
    }

    /** Like {@link #text}, but allows the invisible characters that scripts and emoji need. */
    @Nullable
    String label(String key, @Nullable Object value, String expected) {
        return text(key, value, expected, IN_LABELS);
    }

    private @Nullable String text(String key, @Nullable Object value, String expected, Invisible invisible) {
        String exact = exact(key, value, expected);
        if (exact == null) {
            return null;
        }
        String bare = EnvironmentText.unquoted(invisible.edges().matcher(exact).replaceAll(""));
        String text = withPlainSpaces(bare);
        Matcher found = invisible.inside().matcher(text);
        if (found.find()) {
            String code = String.format(Locale.ROOT, "U+%04X", text.codePointAt(found.start()));
            problems.add(
                    key,
                    "has an invisible character (" + code + ") at position " + (found.start() + 1),
                    "Delete it, or retype the value");
            return null;
        }
        return text;
    }

    /** Replaces non-breaking and other unusual spaces. */
    static String withPlainSpaces(String text) {
        return ODD_BLANK.matcher(text).replaceAll(" ");
    }
}
