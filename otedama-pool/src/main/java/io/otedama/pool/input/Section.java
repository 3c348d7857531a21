package io.otedama.pool.input;

import io.otedama.chain.Difficulty;
import io.otedama.security.AddressRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
@SuppressWarnings("removal")
public final class Section {
    private static final Set<String> YES = Set.of("true", "yes", "on");
    private static final Set<String> NO = Set.of("false", "no", "off", "none");

    /** What YAML calls nothing, and a shell the home directory. */
    private static final String NOTHING = "~";

    /** What people write as sections although it is one text. */
    private static final Map<String, String> EXAMPLES = Map.of(
            "payout", "pplns:fee=100",
            "wallet", "http://user:password@127.0.0.1:8332/wallet/NAME",
            "listen", "0.0.0.0:3333",
            "sv2", "0.0.0.0:3336",
            "http", "127.0.0.1:8080");

    /** The most entries in a list of sections, such as {@code notify}. Some keys have a lower limit. */
    private static final int MAX_SECTIONS = 1_000;

    private static final long EXAMPLE_UNITS = 1_000_000;

    private final String path;
    private final Map<?, ?> values;
    private final Problems problems;
    private final EnvironmentText environment;
    private final StringValues strings;
    private final Set<String> known = new LinkedHashSet<>();
    private final Set<String> sections = new HashSet<>();

    /**
     * @param path of the section with a dot at its end; empty for the root
     */
    public Section(String path, Map<?, ?> values, Problems problems, EnvironmentText environment) {
        this.path = path;
        this.values = values;
        this.problems = problems;
        this.environment = environment;
        this.strings = new StringValues(problems, environment);
    }

    /** Of all the settings. */
    public Problems problems() {
        return problems;
    }

    /** The whole key of this section. */
    public String key() {
        return path.replaceFirst("\\.$", "");
    }

    /** The whole key, as the user knows it. */
    public String key(String name) {
        return path + name;
    }

    public boolean has(String name) {
        return raw(name) != null
                || values.get(name) instanceof CodeSettings.Overlay
                || environment.settings().has(key(name));
    }

    private @Nullable Object raw(String name) {
        known.add(name);
        Object set = environment.settings().value(key(name), problems);
        Object value = set == null ? values.get(name) : set;
        if (value instanceof CodeSettings.Overlay overlay) {
            value = overlay.beneath();
        }
        return NOTHING.equals(value) ? null : value;
    }

    /** The same of a key that takes a list or a section. */
    private @Nullable Object nested(String name) {
        Object value = raw(name);
        return value instanceof EnvironmentSettings.Text text
                ? EnvironmentSettings.nested(key(name), text, problems)
                : value;
    }

    /** True when the words say that there shall be none. */
    public boolean isOff(String name) {
        return NO.contains(String.valueOf(raw(name)).strip().toLowerCase(Locale.ROOT));
    }

    /** Yes or no; no when nothing is written. */
    public boolean flag(String name) {
        String text = strings.text(key(name), raw(name), "true or false");
        String word = text == null ? null : text.toLowerCase(Locale.ROOT);
        if (word != null && !YES.contains(word) && !NO.contains(word)) {
            wrong(name, "is neither true nor false", "Write true or false");
        }
        return word != null && YES.contains(word);
    }

    /**
     * A text with references to the environment replaced. What surrounds it unseen, such as the spaces that web pages put there,
     * is left out, and so are quotes that a shell or an environment file has left there.
     */
    @Nullable
    public String text(String name) {
        return strings.text(key(name), raw(name), aText(name));
    }

    /** Like {@link #text}, for a name that is only displayed and may use any script or emoji. */
    public @Nullable String label(String name) {
        return strings.label(key(name), raw(name), aText(name));
    }

    /** A number greater than 0, or null when there is none. */
    public @Nullable Difficulty difficulty(String name) {
        String text = strings.text(key(name), raw(name), "a number");
        if (text == null) {
            return null;
        }
        try {
            return Difficulty.of(WrittenNumber.plain(text));
        } catch (IllegalArgumentException e) {
            wrong(name, "is not a number greater than 0", "Write a decimal number, for example 1024");
            return null;
        }
    }

    /** One of a few words, in small letters. */
    @Nullable
    public String word(String name) {
        String text = text(name);
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    /** A text to the letter, with references to the environment replaced: for secrets. */
    @Nullable
    public String exact(String name) {
        return strings.exact(key(name), raw(name), aText(name));
    }

    private static String aText(String name) {
        String example = EXAMPLES.get(name);
        return example == null ? "a text" : "a single string, such as " + example;
    }

    /** A file or directory as people type it. */
    @Nullable
    public Path path(String name) {
        if (NOTHING.equals(values.get(name))) {
            known.add(name);
            wrong(name, "'~' alone means null in YAML", "Write ${HOME}, or leave it out");
            return null;
        }
        String text = text(name);
        if (text == null) {
            return null;
        }
        Path path = problems.attempt(k -> key(name), () -> TypedPath.parse(text));
        boolean exists = path != null && Files.exists(path); // then it is called so
        return exists || path == null || !environment.refusesPath(key(name), text, problems) ? path : null;
    }

    /** Texts; one alone need not be a list. */
    public List<String> texts(String name) {
        List<?> list = elements(name);
        return IntStream.range(0, list.size())
                .mapToObj(i -> strings.text(elementKey(name, i), list.get(i), "a list of strings"))
                .filter(Objects::nonNull)
                .toList();
    }

    /** A text, or those of a list with commas between, to be taken apart before {@link #piece} replaces references; empty when none is set. */
    public String joined(String name, String expected) {
        Object value = nested(name);
        List<?> list = value instanceof List<?> several
                ? several
                : Stream.ofNullable(value).toList();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            Object one = list.get(i);
            if (one instanceof Map || one instanceof List) {
                problems.add(
                        value instanceof List ? elementKey(name, i) : key(name),
                        "is " + kind(one),
                        "Write " + expected);
            } else if (one != null) {
                texts.add(EnvironmentText.unquoted(one.toString().strip()));
            }
        }
        String all = String.join(",", texts);
        return strings.isTooLong(key(name), all) ? "" : StringValues.withPlainSpaces(all);
    }

    /** As {@link #exact}, of a piece of what stands under that name. */
    public @Nullable String piece(String name, String key, String piece) {
        return strings.exact(
                key, nested(name) instanceof EnvironmentSettings.Text text ? text.piece(piece) : piece, "a text");
    }

    /** A whole number, or {@code unset} when there is none. */
    public int integer(String name, int unset) {
        return number(name, unset).asInt();
    }

    /** Reads a number of seconds or a duration such as {@code 5m}; {@code unset} when there is none. */
    Duration seconds(String name, Duration unset) {
        long seconds = number(name, unset.toSeconds()).asSeconds();
        return seconds == unset.toSeconds() ? unset : Duration.ofSeconds(seconds);
    }

    /** Reads a number of milliseconds or a duration such as {@code 30s}; {@code unset} when there is none. */
    int millis(String name, int unset) {
        return number(name, unset).asMillis();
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
        known.add(name);
        return values.get(name) instanceof CodeSettings.Overlay overlay ? type.cast(overlay.value()) : null;
    }

    /** A whole number of base units, or {@code unset} when there is none. */
    public long baseUnits(String name, long unset) {
        return number(name, unset).asBaseUnits();
    }

    private NumberValue number(String name, long unset) {
        return new NumberValue(
                key(name), strings.text(key(name), raw(name), "a whole number, default " + unset), unset, problems);
    }

    /** Which of these words is written; -1 for none, or another, which is noted. */
    public int choice(String name, List<String> words) {
        String text = word(name);
        int chosen = text == null ? -1 : words.indexOf(isOff(name) && words.contains("off") ? "off" : text);
        if (text != null && chosen < 0) {
            int last = words.size() - 1;
            String all = String.join(", ", words.subList(0, last)) + " or " + words.get(last);
            wrong(name, "'" + text + "' does not exist", "Use " + all);
        }
        return chosen;
    }

    /** Networks, such as {@code 10.0.0.0/8}; one alone need not be a list. */
    public List<AddressRange> networks(String name) {
        List<AddressRange> networks = new ArrayList<>();
        for (String text : texts(name)) {
            try {
                networks.add(AddressRange.parse(text));
            } catch (IllegalArgumentException e) {
                wrong(name, String.valueOf(e.getMessage()), "Write 203.0.113.0/24 or 2001:db8::/32");
            }
        }
        return networks;
    }

    /** Base units by whatever names are written. */
    Map<String, Long> amounts(String name) {
        Section amounts = section(name);
        Map<String, Long> read = new HashMap<>();
        amounts.values.keySet().forEach(key -> {
            String account = String.valueOf(key);
            read.put(account, amounts.baseUnits(account, EXAMPLE_UNITS));
        });
        return read;
    }

    /** The same record with what is written here under the names of its components. Ends the section. */
    public <T extends Record> T record(T unset) {
        return record(unset, Map.of());
    }

    /**
     * @param names how the file calls a component or a constant, if otherwise; empty: it cannot be written
     */
    public <T extends Record> T record(T unset, Map<String, String> names) {
        T read = part(unset, names, Set.of());
        end();
        return read;
    }

    /**
     * Like {@link #record(Record, Map)}, but the values that were set explicitly in the object override this section.
     * In the result, the values from both count as set.
     */
    public <T extends Record> T recordBeneath(T object, Map<String, String> names) {
        T read = new RecordReader(this, names).readBeneath(object);
        end();
        return read;
    }

    /**
     * Like {@link #record(Record, Map)} without ending the section, which the record may share with another one.
     *
     * @param unbound components that keep their value in {@code unset}, whatever the section says
     */
    public <T extends Record> T part(T unset, Map<String, String> names, Set<String> unbound) {
        return new RecordReader(this, names).read(unset, unbound);
    }

    /** Notes a mistake in what is written there. */
    public void wrong(String name, String problem, String remedy) {
        problems.add(key(name), problem, remedy);
    }

    /** These are settings, though nobody reads them now. */
    public void skip(String... names) {
        known.addAll(List.of(names));
    }

    /** Notes it when nothing is written there. */
    public void require(String name, String remedy) {
        if (!has(name)) {
            wrong(name, "is missing", remedy);
        }
    }

    /** What {@code maker} makes of the text there, or null after having noted its mistakes. */
    public <T> @Nullable T attempt(String name, Supplier<T> maker) {
        return problems.attempt(wrong -> key(name), maker);
    }

    /** What {@code parser} makes of the text there; null when there is none, or after having noted its mistakes. */
    public <T> @Nullable T parsed(String name, Function<String, T> parser) {
        String text = text(name);
        return text == null ? null : attempt(name, () -> parser.apply(text));
    }

    /** Notes those of these keys that are written, though what they need is not there. */
    public void refuseWithout(String needed, String remedy, String... names) {
        Stream.of(names).filter(this::has).forEach(name -> wrong(name, "has no effect without " + needed, remedy));
    }

    /** A key in the engine's words: {@code stratum.limits.idleMillis} is {@code idleMillis} here. */
    String withoutPath(String engineKey) {
        String own = path.replaceAll("(\\[\\d+])?\\.$", "").replaceFirst("^.*\\.", "") + '.';
        int at = engineKey.indexOf(own);
        return at < 0 ? engineKey : engineKey.substring(at + own.length());
    }

    public boolean isSection(String name) {
        Object value = nested(name);
        return value instanceof Map || (value == null && has(name));
    }

    /** A section of its own; empty when it is not set. */
    public Section section(String name) {
        sections.add(name);
        Object value = nested(name);
        if (value != null && !(value instanceof Map)) {
            wrong(name, "is " + kind(value), "Write its keys below it, indented, or leave it out");
        }
        return new Section(key(name) + '.', value instanceof Map<?, ?> map ? map : Map.of(), problems, environment);
    }

    /** The elements of a list; a list of one need not be a list. */
    public List<?> elements(String name) {
        Object value = nested(name);
        return value == null ? List.of() : listOf(value);
    }

    /**
     * The same of a list of sections. One alone need not be written when the environment has its keys.
     *
     * @param needed the key that no section lacks
     */
    public List<?> elements(String name, String needed) {
        sections.add(name);
        List<?> written = elements(name);
        if (written.size() > MAX_SECTIONS) {
            wrong(name, "lists " + written.size() + " entries", "List at most " + MAX_SECTIONS);
            return List.of();
        }
        return written.isEmpty() && element(name, 0, Map.of()).has(needed) ? List.of(Map.of()) : written;
    }

    /** One alone need not be a list; a variable has them with commas between. */
    private static List<?> listOf(Object value) {
        if (value instanceof EnvironmentSettings.Text text) {
            return Stream.of(EnvironmentText.unquoted(text.value().strip()).split(","))
                    .filter(one -> !one.isBlank())
                    .map(text::piece)
                    .toList();
        }
        return value instanceof List<?> list ? list : List.of(value);
    }

    /** The sections of a list; of whatever else stands there it is noted that it has no keys. */
    public List<Section> sections(String name, String needed, String remedy) {
        List<Section> found = new ArrayList<>();
        List<?> elements = elements(name, needed);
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
        return new Section(elementKey(name, index) + '.', map, problems, environment);
    }

    public String elementKey(String name, int index) {
        return key(name) + '[' + index + ']';
    }

    /** Reports every key that was never asked for. */
    public void end() {
        String empty = null;
        Set<String> asked = FlatSettings.isRelaxed(values) ? new TreeSet<>(FlatSettings.RELAXED) : new HashSet<>();
        asked.addAll(known);
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            String name = String.valueOf(entry.getKey());
            if (!asked.contains(name)) {
                wrong(name, "is not a setting", UnknownKey.remedy(path, name, known, empty));
            } else if (entry.getValue() == null && sections.contains(name)) {
                empty = name;
            }
        }
    }

    /** Says what was found without repeating it: it may be a secret in the wrong place. */
    static String kind(Object value) {
        if (value instanceof Map) {
            return "a section";
        }
        return value instanceof List ? "a list" : "a text";
    }
}
