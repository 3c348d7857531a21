package io.otedama.pool.testkit;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.SettingsReader;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Discovers the schema of {@code pool.yaml} from the reader's error messages, as a user would: an unknown key makes it
 * list the known keys, and a value of the wrong type makes it name the expected type and the default.
 */
public final class SettingsProbe {
    /** A key that resembles no real key. */
    private static final String NO_KEY = "qqqqqqqqqqqqqqqqqqqq";

    private static final String KNOWN = "Known here: ";
    private static final Pattern WITH_DEFAULT = Pattern.compile(
            "Write (?:(?:seconds|base units) in )?(?<how>digits alone, such as|BURST/PER_SECOND, default)"
                    + " (?<unset>[^\\s,]+)(?:, or a duration .*)?");

    /** Every setting that another key may depend on. It has no node, because each read would open a client for it. */
    private static final Map<String, Object> WHOLE = Map.of(
            "address", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
            "wallet", "http://user:password@127.0.0.1:8332/wallet/pool",
            "sv2", "127.0.0.1:0",
            "data", "data",
            "payout", "solo",
            "tls", Map.of("certificate", "certificate.pem", "key", "key.pem"));

    /** The scalar values that some keys accept in place of a section. */
    private static final Map<String, String> SHORT_FORMS =
            Map.of("a number", "1", "a URL", "http://user:password@127.0.0.1:1");

    /** Keys meant for tests of the pool; {@code --help} does not show them either. */
    private static final Set<String> HIDDEN = Set.of("sv2Acknowledge");

    private static final SortedMap<String, Leaf> KEYS = Collections.unmodifiableSortedMap(ask());

    private final SortedMap<String, Leaf> found = new TreeMap<>();

    private SettingsProbe() {}

    /**
     * The type and default of one key.
     *
     * @param kind the type, as the reader names it
     * @param unset the default value; empty if the reader does not report one
     */
    public record Leaf(String kind, String unset) {}

    /** Returns every key, such as {@code limits.idleMillis} or {@code ports[].tls}. */
    public static SortedMap<String, Leaf> keys() {
        return KEYS;
    }

    private static SortedMap<String, Leaf> ask() {
        SettingsProbe probe = new SettingsProbe();
        probe.section("", value -> value);
        probe.found.keySet().removeAll(HIDDEN);
        return probe.found;
    }

    /** Returns whether the reader accepts the value for the key. */
    public static boolean accepts(String key, Object value) {
        String place = key.replace("[]", "[0]");
        return problems(under(key).apply(value)).stream()
                .map(ConfigProblem::key)
                .noneMatch(wrong -> wrong.equals(place)
                        || wrong.startsWith(place + ".")
                        || wrong.startsWith(place + "[")
                        || place.startsWith(wrong + "."));
    }

    /** Returns a function that builds a document with its argument at the key. */
    private static UnaryOperator<Object> under(String key) {
        UnaryOperator<Object> wrapped = value -> value;
        for (String part : key.split("\\.")) {
            UnaryOperator<Object> outer = wrapped;
            String name = part.replace("[]", "");
            wrapped = value -> outer.apply(Map.of(name, part.endsWith("[]") ? List.of(value) : value));
        }
        return wrapped;
    }

    /**
     * Probes all keys of a section, recursively.
     *
     * @param path the section's path, ending with a dot
     * @param place puts a section at its position in the document
     */
    private void section(String path, UnaryOperator<Object> place) {
        for (String name : known(path, place).orElseThrow()) {
            String key = path + name;
            UnaryOperator<Object> one = value -> place.apply(Map.of(name, value));
            UnaryOperator<Object> several = value -> place.apply(Map.of(name, List.of(value)));
            boolean isSection = known(key + ".", one).isPresent();
            boolean isList = !isSection && known(key + "[].", several).isPresent();
            if (isSection) {
                section(key + ".", one);
            } else if (isList) {
                section(key + "[].", several);
            }
            leaf(key, one, isSection || isList);
        }
    }

    /** Returns the keys of the section at the path, or empty if it is not a section. */
    private static Optional<List<String>> known(String path, UnaryOperator<Object> place) {
        String wrong = path.replace("[]", "[0]") + NO_KEY;
        return problems(place.apply(Map.of(NO_KEY, 1))).stream()
                .filter(problem ->
                        problem.key().equals(wrong) && problem.remedy().startsWith(KNOWN))
                .map(problem ->
                        List.of(problem.remedy().substring(KNOWN.length()).split(", ")))
                .findFirst();
    }

    private void leaf(String key, UnaryOperator<Object> place, boolean isContainer) {
        if (!isContainer) {
            found.put(key, leaf(key, place));
            return;
        }
        SHORT_FORMS.forEach((kind, value) -> {
            if (accepts(key, value)) {
                found.put(key, new Leaf(kind, ""));
            }
        });
    }

    private static Leaf leaf(String key, UnaryOperator<Object> place) {
        if (!remedy(key + "[0]", place.apply(List.of(List.of()))).isEmpty()) {
            return new Leaf("a list of texts", "");
        }
        String remedy = remedy(key, place.apply(NO_KEY));
        Matcher told = WITH_DEFAULT.matcher(remedy);
        if (told.matches()) {
            boolean isRate = told.group("how").startsWith("BURST");
            return new Leaf(isRate ? "BURST/PER_SECOND" : "a whole number", told.group("unset"));
        }
        if (remedy.equals("Write true or false")) {
            return new Leaf("true or false", "");
        }
        return new Leaf(remedy.startsWith("Write a decimal number") ? "a number" : "a text", "");
    }

    /** Returns the remedy reported for the key, or an empty string if the key has no problem. */
    private static String remedy(String key, Object document) {
        String place = key.replace("[]", "[0]");
        return problems(document).stream()
                .filter(problem -> problem.key().equals(place))
                .map(ConfigProblem::remedy)
                .findFirst()
                .orElse("");
    }

    /** Converts every value to a string, which is how the reader receives values from a file. */
    private static Object written(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> all = new HashMap<>();
            map.forEach((key, one) -> all.put(key, written(one)));
            return all;
        }
        return value instanceof List<?> list
                ? list.stream().map(SettingsProbe::written).toList()
                : value.toString();
    }

    /** Adds a wallet to each merged coin, because payment settings require one there, as they do at the root. */
    private static Object withWallet(List<?> coins) {
        return coins.stream()
                .map(coin -> {
                    if (!(coin instanceof Map<?, ?> terms) || terms.containsKey(NO_KEY)) {
                        return coin;
                    }
                    Map<Object, Object> paid = new HashMap<>(terms);
                    paid.putIfAbsent("wallet", WHOLE.get("wallet"));
                    return paid;
                })
                .toList();
    }

    private static List<ConfigProblem> problems(Object document) {
        Map<Object, Object> whole = new HashMap<>(WHOLE);
        whole.putAll((Map<?, ?>) written(document));
        whole.computeIfPresent("merged", (key, coins) -> coins instanceof List<?> list ? withWallet(list) : coins);
        Problems problems = new Problems(key -> key);
        Section root = new Section("", whole, problems, new EnvironmentText(name -> "of the environment"));
        try {
            new SettingsReader(root, problems).read();
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems();
        }
    }
}
