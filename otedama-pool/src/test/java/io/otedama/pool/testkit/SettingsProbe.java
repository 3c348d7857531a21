package io.otedama.pool.testkit;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.SettingsReader;
import io.otedama.pool.signer.WalletKey;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Discovers the schema of {@code pool.yaml} from the reader's error messages, as a user would: an unknown key makes it
 * list the known keys, and a value of the wrong type makes it name the expected type and the default.
 */
public final class SettingsProbe {
    /** A key that resembles no real key. */
    private static final String UNKNOWN_KEY = "qqqqqqqqqqqqqqqqqqqq";

    private static final String KNOWN_KEYS_PREFIX = "Known here: ";
    private static final Pattern WITH_DEFAULT = Pattern.compile(
            "Write (?:(?:seconds|base units) in )?(?<how>digits alone, such as|BURST/PER_SECOND, default)"
                    + " (?<unset>[^\\s,]+)(?:, or .*)?");

    /** Every setting that another key may depend on. It has no node, because each read would open a client for it. */
    private static final Map<String, Object> BASE_SETTINGS = Map.of(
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

    private static final Path WALLET_KEY = createWalletKey();

    /** The keys at and below each top-level key, discovered on demand because all of them take seconds. */
    private static final Map<String, SortedMap<String, Leaf>> DISCOVERED = new ConcurrentHashMap<>();

    private final SortedMap<String, Leaf> found = new TreeMap<>();

    private SettingsProbe() {}

    /**
     * The type and default of one key.
     *
     * @param kind the type, as the reader names it
     * @param defaultValue the default value; empty if the reader does not report one
     */
    public record Leaf(String kind, String defaultValue) {}

    /** Returns every key, such as {@code limits.idleMillis} or {@code ports[].tls}. */
    public static SortedMap<String, Leaf> keys() {
        return keysUnder(name -> true);
    }

    /** Returns the keys at and below the selected top-level keys. */
    public static SortedMap<String, Leaf> keysUnder(Predicate<String> isSelected) {
        SortedMap<String, Leaf> keys = new TreeMap<>();
        topLevelKeys().stream()
                .filter(isSelected)
                .forEach(name -> keys.putAll(DISCOVERED.computeIfAbsent(name, SettingsProbe::discoverKeys)));
        return keys;
    }

    public static List<String> topLevelKeys() {
        return knownKeys("", value -> value).orElseThrow().stream()
                .filter(name -> !HIDDEN.contains(name))
                .toList();
    }

    private static SortedMap<String, Leaf> discoverKeys(String topLevelKey) {
        SettingsProbe probe = new SettingsProbe();
        probe.probeKey("", topLevelKey, value -> value);
        return probe.found;
    }

    /** Returns whether the reader accepts the value for the key. */
    public static boolean accepts(String key, Object value) {
        String indexedKey = key.replace("[]", "[0]");
        return problems(documentAt(key).apply(value)).stream()
                .map(ConfigProblem::key)
                .noneMatch(problemKey -> problemKey.equals(indexedKey)
                        || problemKey.startsWith(indexedKey + ".")
                        || problemKey.startsWith(indexedKey + "[")
                        || indexedKey.startsWith(problemKey + "."));
    }

    /** Returns a function that builds a document with its argument at the key. */
    private static UnaryOperator<Object> documentAt(String key) {
        if (key.equals("notify[].customers")) { // It requires a form other than the default.
            return value -> Map.of("notify", List.of(Map.of("form", "email", "customers", value)));
        }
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
    private void probeSection(String path, UnaryOperator<Object> place) {
        knownKeys(path, place).orElseThrow().forEach(name -> probeKey(path, name, place));
    }

    private void probeKey(String path, String name, UnaryOperator<Object> place) {
        String key = path + name;
        UnaryOperator<Object> one = value -> place.apply(Map.of(name, value));
        UnaryOperator<Object> asList = value -> place.apply(Map.of(name, List.of(value)));
        boolean isSection = knownKeys(key + ".", one).isPresent();
        boolean isList = !isSection && knownKeys(key + "[].", asList).isPresent();
        if (isSection) {
            probeSection(key + ".", one);
        } else if (isList) {
            probeSection(key + "[].", asList);
        }
        leaf(key, one, isSection || isList);
    }

    /** Returns the keys of the section at the path, or empty if it is not a section. */
    private static Optional<List<String>> knownKeys(String path, UnaryOperator<Object> place) {
        String problemKey = path.replace("[]", "[0]") + UNKNOWN_KEY;
        return problems(place.apply(Map.of(UNKNOWN_KEY, 1))).stream()
                .filter(problem ->
                        problem.key().equals(problemKey) && problem.remedy().startsWith(KNOWN_KEYS_PREFIX))
                .map(problem -> List.of(
                        problem.remedy().substring(KNOWN_KEYS_PREFIX.length()).split(", ")))
                .findFirst();
    }

    private void leaf(String key, UnaryOperator<Object> place, boolean isContainer) {
        if (!isContainer) {
            found.put(key, leaf(key, place));
            return;
        }
        if (key.equals("backup") && accepts(key, "none")) { // Unlike leaving the section out, this is a decision.
            found.put(key, leaf(key, place));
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
        String remedy = remedy(key, place.apply(UNKNOWN_KEY));
        Matcher matcher = WITH_DEFAULT.matcher(remedy);
        if (matcher.matches()) {
            boolean isRate = matcher.group("how").startsWith("BURST");
            return new Leaf(isRate ? "BURST/PER_SECOND" : "a whole number", matcher.group("unset"));
        }
        if (remedy.equals("Write true or false")) {
            return new Leaf("true or false", "");
        }
        return new Leaf(remedy.startsWith("Write a decimal number") ? "a number" : "a text", "");
    }

    /** Returns the remedy reported for the key, or an empty string if the key has no problem. */
    private static String remedy(String key, Object document) {
        String indexedKey = key.replace("[]", "[0]");
        return problems(document).stream()
                .filter(problem -> problem.key().equals(indexedKey))
                .map(ConfigProblem::remedy)
                .findFirst()
                .orElse("");
    }

    /** Converts every value to a string, which is how the reader receives values from a file. */
    private static Object asStrings(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> all = new HashMap<>();
            map.forEach((key, one) -> all.put(key, asStrings(one)));
            return all;
        }
        return value instanceof List<?> list
                ? list.stream().map(SettingsProbe::asStrings).toList()
                : value.toString();
    }

    /** Adds a wallet to each merged coin, because payment settings require one there, as they do at the root. */
    private static Object withWallet(List<?> coins) {
        return coins.stream()
                .map(coin -> {
                    if (!(coin instanceof Map<?, ?> terms) || terms.containsKey(UNKNOWN_KEY)) {
                        return coin;
                    }
                    Map<Object, Object> coinWithWallet = new HashMap<>(terms);
                    coinWithWallet.putIfAbsent("wallet", BASE_SETTINGS.get("wallet"));
                    addSigner(coinWithWallet);
                    return coinWithWallet;
                })
                .toList();
    }

    /** Gives a coin's {@code walletKey} what it requires: a signer, whose address does not matter, and a real key file. */
    private static void addSigner(Map<Object, Object> coin) {
        if (coin.get("walletKey") instanceof String) {
            coin.putAll(Map.of("wallet", "signer://", "walletKey", WALLET_KEY.toString()));
        }
    }

    private static Path createWalletKey() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "otedama-" + UUID.randomUUID() + ".key");
        WalletKey.create(file);
        file.toFile().deleteOnExit();
        return file;
    }

    /** Adds a bucket, because the other keys of the section are rejected without one. It is never opened. */
    private static Object withBucket(Map<?, ?> backup) {
        Map<Object, Object> withBucket = new HashMap<>(backup);
        withBucket.putIfAbsent("to", "s3://bucket");
        return withBucket;
    }

    private static List<ConfigProblem> problems(Object document) {
        Map<Object, Object> settings = new HashMap<>(BASE_SETTINGS);
        settings.putAll((Map<?, ?>) asStrings(document));
        addSigner(settings);
        settings.computeIfPresent("merged", (key, coins) -> coins instanceof List<?> list ? withWallet(list) : coins);
        settings.computeIfPresent(
                "backup", (key, backup) -> backup instanceof Map<?, ?> map ? withBucket(map) : backup);
        Problems problems = new Problems(key -> key);
        Section root = new Section("", settings, problems, new EnvironmentText(name -> "of the environment"));
        try {
            new SettingsReader(root, problems).read();
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems();
        }
    }
}
