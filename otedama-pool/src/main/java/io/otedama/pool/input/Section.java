package io.otedama.pool.input;

import io.otedama.chain.Difficulty;
import io.otedama.internal.DetachedCall;
import io.otedama.security.AddressRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One mapping of the settings, with typed accessors. Every value stays a string until an accessor converts it, and
 * {@link #end} reports the keys that were never read. An invalid value is recorded in {@link Problems} and treated as
 * absent. {@link StringValues} and {@link NumberValue} do the conversions. Not thread-safe.
 */
public final class Section {
    private static final Set<String> YES = Set.of("true", "yes", "on");
    private static final Set<String> NO = Set.of("false", "no", "off", "none");

    /** Null in YAML, but the home directory in a shell. */
    private static final String YAML_NULL = "~";

    /** Examples for keys that take a single string but that users tend to write as sections. */
    private static final Map<String, String> EXAMPLES = Map.of(
            "payout", "pplns:fee=1%",
            "wallet", "http://user:password@127.0.0.1:8332/wallet/NAME",
            "listen", "0.0.0.0:3333",
            "sv2", "0.0.0.0:3336",
            "http", "127.0.0.1:8080");

    /** The maximum number of entries in a list of sections, such as {@code notify}. Some keys have a lower limit. */
    private static final int MAX_SECTIONS = 1_000;

    private static final long EXAMPLE_UNITS = 1_000_000;
    private static final Duration PATH_WAIT = Duration.ofSeconds(3);

    private final String path;
    private final Map<?, ?> values;
    private final Problems problems;
    private final EnvironmentText environment;
    private final StringValues strings;
    private final Map<String, WrittenAmount> amountsWithUnit;
    private final Set<String> knownKeys = new LinkedHashSet<>();
    private final Set<String> sections = new HashSet<>();
    private final Set<String> forbidden = new HashSet<>();

    /** @param path the section's key followed by a dot; empty for the root */
    public Section(String path, Map<?, ?> values, Problems problems, EnvironmentText environment) {
        this(path, values, problems, environment, new LinkedHashMap<>());
    }

    private Section(
            String path,
            Map<?, ?> values,
            Problems problems,
            EnvironmentText environment,
            Map<String, WrittenAmount> amountsWithUnit) {
        this.amountsWithUnit = amountsWithUnit;
        this.path = path;
        this.values = values;
        this.problems = problems;
        this.environment = environment;
        this.strings = new StringValues(problems, environment);
    }

    /** Returns the problem collector, which all sections of the settings share. */
    public Problems problems() {
        return problems;
    }

    /** Returns the full key of this section. */
    public String key() {
        return path.replaceFirst("\\.$", "");
    }

    /** Returns the full key of a name in this section, as the user knows it. */
    public String key(String name) {
        return path + name;
    }

    public boolean has(String name) {
        if (forbidden.contains(name)) {
            return false;
        }
        return raw(name) != null
                || values.get(name) instanceof CodeSettings.Overlay
                || environment.settings().has(key(name));
    }

    private @Nullable Object raw(String name) {
        if (forbidden.contains(name)) {
            return null;
        }
        knownKeys.add(name);
        Object fromEnvironment = environment.settings().value(key(name), problems);
        Object value = fromEnvironment == null ? values.get(name) : fromEnvironment;
        if (value instanceof CodeSettings.Overlay overlay) {
            value = overlay.underlying();
        }
        return YAML_NULL.equals(value) ? null : value;
    }

    /**
     * Returns the raw value of a key that takes a list or a section, parsing inline YAML if it came as a single line of
     * text.
     */
    private @Nullable Object nested(String name) {
        Object value = raw(name);
        return value instanceof EnvironmentSettings.Text text
                ? EnvironmentSettings.parseNested(key(name), text, problems)
                : value;
    }

    /** Returns whether the value is {@code false}, {@code no}, {@code off} or {@code none}. */
    public boolean isOff(String name) {
        return NO.contains(String.valueOf(raw(name)).strip().toLowerCase(Locale.ROOT));
    }

    /** Reads a boolean; false if the key is absent. */
    public boolean flag(String name) {
        String text = strings.text(key(name), raw(name), "true or false");
        String word = text == null ? null : text.toLowerCase(Locale.ROOT);
        if (word != null && !YES.contains(word) && !NO.contains(word)) {
            addProblem(name, "is neither true nor false", "Write true or false");
        }
        return word != null && YES.contains(word);
    }

    /**
     * Reads a string, expanding references to environment variables. Strips surrounding invisible characters, such as
     * the spaces that come with text copied from web pages, and quotes left over from a shell or an environment file.
     */
    @Nullable
    public String text(String name) {
        return strings.text(key(name), raw(name), expectedString(name));
    }

    /** Like {@link #text}, for a name that is only displayed and may use any script or emoji. */
    public @Nullable String label(String name) {
        return strings.label(key(name), raw(name), expectedString(name));
    }

    /** Reads a difficulty greater than 0; null if the key is absent or invalid. */
    public @Nullable Difficulty difficulty(String name) {
        String text = strings.text(key(name), raw(name), "a number");
        if (text == null) {
            return null;
        }
        try {
            return Difficulty.of(WrittenNumber.stripSeparators(text));
        } catch (IllegalArgumentException e) {
            addProblem(name, "is not a number greater than 0", "Write a decimal number, for example 1024");
            return null;
        }
    }

    /** Reads a keyword in lower case. */
    @Nullable
    public String word(String name) {
        String text = text(name);
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    /** Reads a string verbatim, apart from expanding references to environment variables. Use it for secrets. */
    @Nullable
    public String exact(String name) {
        return strings.exact(key(name), raw(name), expectedString(name));
    }

    private static String expectedString(String name) {
        String example = EXAMPLES.get(name);
        return example == null ? "a text" : "a single string, such as " + example;
    }

    /** Reads a file or directory path, as {@link TypedPath} parses it. */
    @Nullable
    public Path path(String name) {
        if (YAML_NULL.equals(values.get(name))) {
            knownKeys.add(name);
            addProblem(name, "'~' alone means null in YAML", "Write ${HOME}, or leave it out");
            return null;
        }
        String text = text(name);
        if (text == null) {
            return null;
        }
        Path path = problems.attempt(k -> key(name), () -> TypedPath.parse(text));
        if (path == null || !environment.rejectsPath(key(name), text, new Problems(key -> key))) {
            return path;
        }
        // If the path exists, a $ in it is really part of its name. A mount that hangs must not prevent a start.
        boolean mayExist =
                DetachedCall.start("otedama-path", () -> Files.exists(path)).awaitOr(PATH_WAIT, true);
        return mayExist || !environment.rejectsPath(key(name), text, problems) ? path : null;
    }

    /** Like {@link #path}, for a file of the operator's that every start reads, and that a running pool therefore watches. */
    @Nullable
    public Path inputFile(String name) {
        Path file = path(name);
        if (file != null) {
            environment.settings().inputFiles().add(file);
        }
        return file;
    }

    /** Reads a list of strings; a single string need not be written as a list. */
    public List<String> texts(String name) {
        List<?> list = elements(name);
        return IntStream.range(0, list.size())
                .mapToObj(i -> strings.text(elementKey(name, i), list.get(i), "a list of strings"))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Reads a string, or a list joined with commas, without expanding references, so that the caller can split it and
     * pass each part to {@link #piece}. Empty if the key is absent.
     */
    public String joined(String name, String expected) {
        Object value = nested(name);
        List<?> list = value instanceof List<?> items
                ? items
                : Stream.ofNullable(value).toList();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            Object element = list.get(i);
            if (element instanceof Map || element instanceof List) {
                problems.add(
                        value instanceof List ? elementKey(name, i) : key(name),
                        "is " + describeType(element),
                        "Write " + expected);
            } else if (element != null) {
                texts.add(EnvironmentText.unquoted(element.toString().strip()));
            }
        }
        String all = String.join(",", texts);
        return strings.isTooLong(key(name), all) ? "" : StringValues.withPlainSpaces(all);
    }

    /** Like {@link #exact}, for one part of the value under that name. */
    public @Nullable String piece(String name, String key, String piece) {
        return strings.exact(
                key, nested(name) instanceof EnvironmentSettings.Text text ? text.piece(piece) : piece, "a text");
    }

    /** Reads an integer; {@code defaultValue} if the key is absent or invalid. */
    public int integer(String name, int defaultValue) {
        return number(name, defaultValue).asInt();
    }

    /**
     * Reads a number of seconds or a duration such as {@code 5m}; {@code defaultValue} if the key is absent or invalid.
     */
    public Duration seconds(String name, Duration defaultValue) {
        long seconds = number(name, defaultValue.toSeconds()).asSeconds();
        return seconds == defaultValue.toSeconds() ? defaultValue : Duration.ofSeconds(seconds);
    }

    /**
     * Reads a number of milliseconds or a duration such as {@code 30s}; {@code defaultValue} if the key is absent or
     * invalid.
     */
    int millis(String name, int defaultValue) {
        return number(name, defaultValue).asMillis();
    }

    /** Returns the object that an application has set for this key in Java, or null if the key is text or absent. */
    public <T> @Nullable T typed(String name, Class<T> type) {
        return typedValue(raw(name), type);
    }

    /** Like {@link #typed}, for one of the {@link #elements} of a list. */
    public static <T> @Nullable T typedValue(@Nullable Object element, Class<T> type) {
        return element instanceof CodeSettings.Typed typed ? type.cast(typed.value()) : null;
    }

    /**
     * Returns the settings object that an application has set for this key in Java, or null. The other accessors read
     * what the file or the environment has for the same key.
     */
    public <T> @Nullable T overlay(String name, Class<T> type) {
        knownKeys.add(name);
        return values.get(name) instanceof CodeSettings.Overlay overlay ? type.cast(overlay.value()) : null;
    }

    /** Reads a whole number; {@code defaultValue} if the key is absent or invalid. */
    public long longInteger(String name, long defaultValue) {
        return number(name, defaultValue).asLong();
    }

    /** Reads a {@link WrittenAmount} as base units; {@code defaultValue} if the key is absent or invalid. */
    public long amount(String name, long defaultValue) {
        String text = strings.text(key(name), raw(name), "a whole number, default " + defaultValue);
        if (text != null && text.chars().noneMatch(Character::isDigit)) {
            addProblem(
                    name,
                    "is not a whole number",
                    "Write base units in digits alone, such as " + defaultValue + ", or coins with their ticker");
            return defaultValue;
        }
        Long units = text == null ? null : attempt(name, () -> toBaseUnits(name, WrittenAmount.parse(text, key(name))));
        return units == null ? defaultValue : units;
    }

    /**
     * Converts an amount in the value of a key, and adds it to {@link #amountsWithUnit}.
     *
     * @throws io.otedama.error.ConfigurationException if it is no amount of a known coin
     */
    public long toBaseUnits(String name, WrittenAmount amount) {
        long units = amount.onAnyChain(key(name));
        if (amount.hasUnit()) {
            amountsWithUnit.put(key(name), amount);
        }
        return units;
    }

    /** Returns the amounts read so far in any section, by full key, whose units must still be compared with the chain. */
    public Map<String, WrittenAmount> amountsWithUnit() {
        return Map.copyOf(amountsWithUnit);
    }

    private NumberValue number(String name, long defaultValue) {
        return new NumberValue(
                key(name),
                strings.text(key(name), raw(name), "a whole number, default " + defaultValue),
                defaultValue,
                problems);
    }

    /**
     * Returns the index of the value among the allowed words; -1 if the key is absent or has another value. The latter
     * is recorded as a problem.
     */
    public int choice(String name, List<String> words) {
        String text = word(name);
        int chosen = text == null ? -1 : words.indexOf(isOff(name) && words.contains("off") ? "off" : text);
        if (text != null && chosen < 0) {
            int last = words.size() - 1;
            String all = String.join(", ", words.subList(0, last)) + " or " + words.get(last);
            addProblem(name, "'" + text + "' does not exist", "Use " + all);
        }
        return chosen;
    }

    /** Reads a list of networks such as {@code 10.0.0.0/8}; a single one need not be written as a list. */
    public List<AddressRange> networks(String name) {
        List<AddressRange> networks = new ArrayList<>();
        for (String text : texts(name)) {
            try {
                networks.add(AddressRange.parse(text));
            } catch (IllegalArgumentException e) {
                addProblem(name, String.valueOf(e.getMessage()), "Write 203.0.113.0/24 or 2001:db8::/32");
            }
        }
        return networks;
    }

    /** Reads a subsection that maps arbitrary names to amounts in base units. */
    Map<String, Long> amounts(String name) {
        Section amounts = section(name);
        Map<String, Long> read = new HashMap<>();
        amounts.values.keySet().forEach(key -> {
            String account = String.valueOf(key);
            read.put(account, amounts.amount(account, EXAMPLE_UNITS));
        });
        return read;
    }

    /**
     * Returns a copy of the record in which each component is replaced by this section's key of the same name, if set.
     * Ends the section.
     */
    public <T extends Record> T record(T defaultValue) {
        return record(defaultValue, Map.of());
    }

    /**
     * Like {@link #record(Record)}, with custom key names.
     *
     * @param names the key names of components or enum constants that differ from their Java names; an empty name means
     *     that it cannot be set
     */
    public <T extends Record> T record(T defaultValue, Map<String, String> names) {
        T read = partialRecord(defaultValue, names, Set.of());
        end();
        return read;
    }

    /**
     * Like {@link #record(Record, Map)}, but the values that were set explicitly in the object override this section.
     * In the result, the values from both count as set.
     */
    public <T extends Record> T recordWithOverrides(T object, Map<String, String> names) {
        T read = new RecordReader(this, names).readWithOverrides(object);
        end();
        return read;
    }

    /**
     * Like {@link #record(Record, Map)} without ending the section, which the record may share with another one.
     *
     * @param unbound components that keep their value in {@code defaultValue}, whatever the section contains
     */
    public <T extends Record> T partialRecord(T defaultValue, Map<String, String> names, Set<String> unbound) {
        return new RecordReader(this, names).read(defaultValue, unbound);
    }

    /** Records a problem with the value of a key. */
    public void addProblem(String name, String problem, String remedy) {
        problems.add(key(name), problem, remedy);
    }

    /** Marks keys as valid settings even though they are not read now. */
    public void skip(String... names) {
        knownKeys.addAll(List.of(names));
    }

    /** Records a problem if the key is absent. */
    public void require(String name, String remedy) {
        if (!has(name)) {
            addProblem(name, "is missing", remedy);
        }
    }

    /** Returns the supplier's result, or null after recording its problems under this key. */
    public <T> @Nullable T attempt(String name, Supplier<T> supplier) {
        return problems.attempt(ignored -> key(name), supplier);
    }

    /** Reads a string and parses it. Returns null if the key is absent, or after recording the parser's problems. */
    public <T> @Nullable T parsed(String name, Function<String, T> parser) {
        String text = text(name);
        return text == null ? null : attempt(name, () -> parser.apply(text));
    }

    /** Records a problem for each of these keys that is set although the setting it depends on is not. */
    public void rejectWithout(String requiredKey, String remedy, String... names) {
        Stream.of(names)
                .filter(this::has)
                .forEach(name -> addProblem(name, "has no effect without " + requiredKey, remedy));
    }

    /** Records a problem for each of these keys that is set. It then counts as absent, so that no other problem follows from it. */
    public void forbid(String problem, String remedy, String... names) {
        for (String name : names) {
            if (has(name)) {
                addProblem(name, problem, remedy);
                forbidden.add(name);
            }
        }
    }

    /** Strips this section's path from an engine key: {@code stratum.limits.idleMillis} becomes {@code idleMillis}. */
    String withoutPath(String engineKey) {
        String sectionName = path.replaceAll("(\\[\\d+])?\\.$", "").replaceFirst("^.*\\.", "") + '.';
        int index = engineKey.indexOf(sectionName);
        return index < 0 ? engineKey : engineKey.substring(index + sectionName.length());
    }

    public boolean isSection(String name) {
        Object value = nested(name);
        return value instanceof Map || (value == null && has(name));
    }

    /** Returns a subsection; empty if the key is absent. */
    public Section section(String name) {
        sections.add(name);
        Object value = nested(name);
        if (value != null && !(value instanceof Map)) {
            addProblem(name, "is " + describeType(value), "Write its keys below it, indented, or leave it out");
        }
        return new Section(
                key(name) + '.',
                value instanceof Map<?, ?> map ? map : Map.of(),
                problems,
                environment,
                amountsWithUnit);
    }

    /** Returns the elements of a list; a single element need not be written as a list. */
    public List<?> elements(String name) {
        Object value = nested(name);
        return value == null ? List.of() : listOf(value);
    }

    /**
     * Returns the elements of a list of sections. A single section may be absent from the file if environment variables
     * set its keys.
     *
     * @param requiredKey a key that every section must have
     */
    public List<?> elements(String name, String requiredKey) {
        sections.add(name);
        List<?> written = elements(name);
        if (written.size() > MAX_SECTIONS) {
            addProblem(name, "lists " + written.size() + " entries", "List at most " + MAX_SECTIONS);
            return List.of();
        }
        return written.isEmpty() && element(name, 0, Map.of()).has(requiredKey) ? List.of(Map.of()) : written;
    }

    /** Converts a value to a list. A single value becomes a list of one, and a variable's value is split at commas. */
    private static List<?> listOf(Object value) {
        if (value instanceof EnvironmentSettings.Text text) {
            return Stream.of(EnvironmentText.unquoted(text.value().strip()).split(","))
                    .filter(element -> !element.isBlank())
                    .map(text::piece)
                    .toList();
        }
        return value instanceof List<?> list ? list : List.of(value);
    }

    /** Returns the sections of a list, and records a problem for each element that is not a section. */
    public List<Section> sections(String name, String requiredKey, String remedy) {
        List<Section> found = new ArrayList<>();
        List<?> elements = elements(name, requiredKey);
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof Map<?, ?> map) {
                found.add(element(name, i, map));
            } else {
                problems.add(elementKey(name, i), "has no keys", remedy);
            }
        }
        return found;
    }

    public Section element(String name, int index, Map<?, ?> map) {
        return new Section(elementKey(name, index) + '.', map, problems, environment, amountsWithUnit);
    }

    public String elementKey(String name, int index) {
        return key(name) + '[' + index + ']';
    }

    /** Ends the section by reporting every key that was never read. */
    public void end() {
        String emptySection = null;
        Set<String> readKeys = FlatSettings.isRelaxed(values) ? new TreeSet<>(FlatSettings.RELAXED) : new HashSet<>();
        readKeys.addAll(knownKeys);
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            String name = String.valueOf(entry.getKey());
            if (!readKeys.contains(name)) {
                addProblem(name, "is not a setting", UnknownKey.remedy(path, name, knownKeys, emptySection));
            } else if (entry.getValue() == null && sections.contains(name)) {
                emptySection = name;
            }
        }
    }

    /** Describes the type of a value without showing it, because it may be a misplaced secret. */
    static String describeType(Object value) {
        if (value instanceof Map) {
            return "a section";
        }
        return value instanceof List ? "a list" : "a text";
    }
}
