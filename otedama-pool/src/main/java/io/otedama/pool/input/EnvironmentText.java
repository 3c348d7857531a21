package io.otedama.pool.input;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Expands <code>${NAME}</code> references to environment variables, which keep secrets out of settings files. Not
 * thread-safe.
 */
public final class EnvironmentText {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}]*)}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /**
     * Match {@code $NAME} references, which a shell would expand but this class does not: at the start of any value,
     * and anywhere in a path.
     */
    private static final Pattern BARE_REFERENCE = Pattern.compile("^\\$([A-Za-z_][A-Za-z0-9_]*)(?=/|$)");

    private static final Pattern BARE_REFERENCE_IN_PATH = Pattern.compile("\\$([A-Za-z_][A-Za-z0-9_]*)");

    /** Matches the trailing line endings, Unix or Windows, of a value that was read from a file. */
    private static final Pattern LINE_END = Pattern.compile("(?<![\r\n])[\r\n]++$");

    /**
     * The replacement character for input that the JVM could not decode: with {@code LC_ALL=C}, arguments and variables
     * keep only their ASCII characters.
     */
    private static final char REPLACEMENT_CHAR = '\ufffd';

    static final String LOCALE_REMEDY =
            "Start the pool with LC_ALL=C.UTF-8 in its environment, or use only ASCII characters";

    private final Function<String, @Nullable String> variables;
    private final EnvironmentSettings settings;
    private final Set<String> quotedVariables = new TreeSet<>();

    /** @param variables returns the value of a variable, or null if it is not set */
    public EnvironmentText(Function<String, @Nullable String> variables) {
        this(variables, new EnvironmentSettings(Map.of(), Set.of()));
    }

    private EnvironmentText(Function<String, @Nullable String> variables, EnvironmentSettings settings) {
        this.variables = variables;
        this.settings = settings;
    }

    /** Returns a copy that also takes settings from environment variables. */
    public EnvironmentText with(EnvironmentSettings settings) {
        return new EnvironmentText(variables, settings);
    }

    EnvironmentSettings settings() {
        return settings;
    }

    /**
     * Returns the names of the referenced variables whose values are in quotes. The quotes count as part of the value;
     * Docker, for example, does not strip them from its environment files.
     */
    public Set<String> quotedVariables() {
        return quotedVariables;
    }

    /** Returns the names of the variables that a text refers to. */
    public static List<String> variablesIn(String text) {
        return REFERENCE
                .matcher(text)
                .results()
                .map(found -> String.valueOf(found.group(1)))
                .filter(NAME.asMatchPredicate())
                .toList();
    }

    static String withoutLineEnd(String value) {
        return LINE_END.matcher(value).replaceAll("");
    }

    static boolean hasUndecodableChars(String text) {
        return text.indexOf(REPLACEMENT_CHAR) >= 0;
    }

    /** Returns whether the text is enclosed in matching quotes, which may have been meant for a shell. */
    static boolean isQuoted(String text) {
        char first = text.length() < 2 ? ' ' : text.charAt(0);
        return (first == '"' || first == '\'') && text.charAt(text.length() - 1) == first;
    }

    /** Returns the text without enclosing quotes. */
    public static String unquoted(String text) {
        return isQuoted(text) ? text.substring(1, text.length() - 1) : text;
    }

    /** Returns the text with its references expanded, or null after recording a problem. */
    @Nullable
    public String expand(String key, String text, Problems problems) {
        if (rejectsBareReference(key, BARE_REFERENCE.matcher(text), problems)) {
            return null;
        }
        Matcher matcher = REFERENCE.matcher(text);
        StringBuilder out = new StringBuilder();
        boolean valid = true;
        while (matcher.find()) {
            String value = value(key, String.valueOf(matcher.group(1)), problems);
            valid &= value != null;
            matcher.appendReplacement(out, Matcher.quoteReplacement(value == null ? "" : value));
        }
        matcher.appendTail(out);
        if (valid && out.length() == 0 && !text.isEmpty()) {
            problems.add(key, "the environment variable " + text + " is empty", "Set it, or write the value");
            return null;
        }
        return valid ? out.toString() : null;
    }

    /**
     * Records a problem and returns true if a path contains a shell-style {@code $NAME} reference to a variable that is
     * set.
     */
    boolean rejectsPath(String key, String path, Problems problems) {
        return rejectsBareReference(key, BARE_REFERENCE_IN_PATH.matcher(path), problems);
    }

    private boolean rejectsBareReference(String key, Matcher bare, Problems problems) {
        while (bare.find()) {
            String name = String.valueOf(bare.group(1));
            if (variables.apply(name) != null) {
                problems.add(key, "$" + name + " is not replaced by the environment variable", "Write ${" + name + "}");
                return true;
            }
        }
        return false;
    }

    private @Nullable String value(String key, String name, Problems problems) {
        if (!NAME.matcher(name).matches()) { // The text may be part of a password, so it is not shown.
            problems.add(
                    key,
                    "contains ${ that is not followed by a variable name",
                    "Put the whole value into an environment variable and write ${NAME} here");
            return null;
        }
        String value = variables.apply(name);
        if (value == null) {
            problems.add(
                    key,
                    "the environment variable ${" + name + "} is not set",
                    "Set it, or write the value here. A value that contains a literal ${ must come from a "
                            + "variable");
            return null;
        }
        if (hasUndecodableChars(value)) {
            problems.add(
                    key,
                    "the environment variable ${" + name + "} has characters that this locale cannot represent",
                    LOCALE_REMEDY);
            return null;
        }
        String line = withoutLineEnd(value);
        if (isQuoted(line)) {
            quotedVariables.add(name);
        }
        return line;
    }
}
