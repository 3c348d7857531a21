package io.otedama.plugin;

import io.otedama.error.ConfigProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code key=value} parameters that follow a plug-in's name in the settings. Keys are case-insensitive. Getters
 * record errors instead of throwing; the pool then reports them together, along with any key that was never read. Text
 * values are treated as secrets and never appear in messages. Not thread-safe, except for {@link #hide}.
 */
public final class PluginParameters {
    /** Matches the password in a URL, which a library may log without the rest of the URL. */
    private static final Pattern SECRET_IN_URL =
            Pattern.compile("(?i)://[^/@:]*:([^/]+)@|(?:password|secret|token|key)=([^&;]+)");

    private final String setting;
    private final Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> supportedKeys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<ConfigProblem> problems = new ArrayList<>();

    /** Maps each secret value to its key, longest value first, because it may contain a shorter one. */
    private final Map<String, String> secrets = new ConcurrentSkipListMap<>(
            Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /**
     * Creates the parameters of one plug-in.
     *
     * @param setting the prefix for keys in error messages, such as {@code login.customers}
     * @param given the values by key
     */
    public PluginParameters(String setting, Map<String, String> given) {
        this.setting = setting;
        this.given.putAll(given);
    }

    /** Returns a required text parameter. If it is missing, records an error and returns an empty string. */
    public String text(String key) {
        String text = text(key, "");
        if (text.isEmpty()) {
            wrong(key, "is missing", "Add " + key + "=VALUE");
        }
        return text;
    }

    /** Returns an optional text parameter, or the default. */
    public String text(String key, String defaultValue) {
        String text = take(key, "");
        if (text.isEmpty()) {
            return defaultValue;
        }
        secrets.put(text, key);
        SECRET_IN_URL
                .matcher(text)
                .results()
                .forEach(part -> secrets.put(part.group(part.group(1) == null ? 2 : 1), key));
        return text;
    }

    /** Returns an integer parameter between {@code min} and {@code max}, or the default. */
    public long whole(String key, long defaultValue, long min, long max) {
        String text = take(key, Long.toString(defaultValue));
        if (text.matches("[+-]?[0-9]{1,18}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max) {
            return Long.parseLong(text);
        }
        wrong(
                key,
                "is not a whole number from " + min + " to " + max,
                "Use a number in that range, or omit it for the default " + defaultValue);
        return defaultValue;
    }

    /** Returns a parameter that must be one of the given lower-case words. The first is the default. */
    public String choice(String key, String... words) {
        String text = take(key, words[0]).toLowerCase(Locale.ROOT);
        if (List.of(words).contains(text)) {
            return text;
        }
        wrong(
                key,
                "is not one of " + String.join(", ", words),
                "Use one of these, or omit it for the default " + words[0]);
        return words[0];
    }

    private String take(String key, String defaultValue) {
        supportedKeys.add(key);
        return given.getOrDefault(key, defaultValue);
    }

    /** Records an error found by the plug-in's own validation. */
    public void wrong(String key, String problem, String remedy) {
        problems.add(new ConfigProblem(setting + "." + key, hide(problem), hide(remedy)));
    }

    /**
     * Returns the message with each text value read so far replaced by {@code <key>}, for the plug-in's own logging.
     * Thread-safe.
     */
    public String hide(String message) {
        String hidden = message;
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            hidden = hidden.replaceAll(
                    "(?<![\\p{Alnum}<])" + Pattern.quote(secret.getKey()) + "(?!\\p{Alnum})",
                    Matcher.quoteReplacement("<" + secret.getValue() + ">"));
        }
        return hidden;
    }

    /** Returns all errors, including unknown keys. Call it after reading every supported key. */
    public List<ConfigProblem> problems() {
        List<ConfigProblem> all = new ArrayList<>(problems);
        String remedy = "It takes " + (supportedKeys.isEmpty() ? "none" : String.join(", ", supportedKeys))
                + ": remove this one, or put quotes around a value that contains a comma";
        given.keySet().stream()
                .filter(key -> !supportedKeys.contains(key))
                .forEach(key ->
                        all.add(new ConfigProblem(setting + "." + key, "is not a parameter of this plug-in", remedy)));
        return all;
    }
}
