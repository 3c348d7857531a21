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
 * What an operator wrote behind a plug-in's name. Each getter takes one key, in any letter case, and notes what is wrong with it; the pool
 * reports all of it at once, and every key that nobody asked for. Any text may be a secret: no message shows one. One thread, but for
 * {@link #hide}.
 */
public final class PluginParameters {
    /** The password in a URL, which a library may repeat without the rest. */
    private static final Pattern IN_URL =
            Pattern.compile("(?i)://[^/@:]*:([^/]+)@|(?:password|secret|token|key)=([^&;]+)");

    private final String setting;
    private final Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<ConfigProblem> problems = new ArrayList<>();

    /** Keys by their texts, the longest text first: it may contain another. */
    private final Map<String, String> secrets = new ConcurrentSkipListMap<>(
            Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /**
     * @param setting what messages put before a key, such as {@code login.customers}
     * @param given values by key
     */
    public PluginParameters(String setting, Map<String, String> given) {
        this.setting = setting;
        this.given.putAll(given);
    }

    /** A text that must be there; empty when it is not. */
    public String text(String key) {
        String text = text(key, "");
        if (text.isEmpty()) {
            wrong(key, "is missing", "Add " + key + "=VALUE");
        }
        return text;
    }

    /** A text that may be left out. */
    public String text(String key, String byDefault) {
        String text = take(key, "");
        if (text.isEmpty()) {
            return byDefault;
        }
        secrets.put(text, key);
        IN_URL.matcher(text).results().forEach(part -> secrets.put(part.group(part.group(1) == null ? 2 : 1), key));
        return text;
    }

    /** A whole number from {@code min} to {@code max}. */
    public long whole(String key, long byDefault, long min, long max) {
        String text = take(key, Long.toString(byDefault));
        if (text.matches("[+-]?[0-9]{1,18}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max) {
            return Long.parseLong(text);
        }
        wrong(key, "is no whole number from " + min + " to " + max, "Give one, or leave it out for " + byDefault);
        return byDefault;
    }

    /** One of several words in small letters; the first is the default. */
    public String choice(String key, String... words) {
        String text = take(key, words[0]).toLowerCase(Locale.ROOT);
        if (List.of(words).contains(text)) {
            return text;
        }
        wrong(key, "is none of " + String.join(", ", words), "Give one, or leave it out for " + words[0]);
        return words[0];
    }

    private String take(String key, String byDefault) {
        known.add(key);
        return given.getOrDefault(key, byDefault);
    }

    /** Notes a mistake that only the plug-in can see. */
    public void wrong(String key, String problem, String remedy) {
        problems.add(new ConfigProblem(setting + "." + key, hide(problem), hide(remedy)));
    }

    /** A message with {@code <key>} in the place of each text that was read. For what the plug-in logs itself. Any thread. */
    public String hide(String message) {
        String hidden = message;
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            hidden = hidden.replaceAll(
                    "(?<![\\p{Alnum}<])" + Pattern.quote(secret.getKey()) + "(?!\\p{Alnum})",
                    Matcher.quoteReplacement("<" + secret.getValue() + ">"));
        }
        return hidden;
    }

    /** Every mistake, once all known keys have been read. */
    public List<ConfigProblem> problems() {
        List<ConfigProblem> all = new ArrayList<>(problems);
        String remedy = "It takes " + (known.isEmpty() ? "none" : String.join(", ", known))
                + ": leave it out, or write a value with a comma in quotes";
        given.keySet().stream()
                .filter(key -> !known.contains(key))
                .forEach(key ->
                        all.add(new ConfigProblem(setting + "." + key, "is no parameter of this plug-in", remedy)));
        return all;
    }
}
