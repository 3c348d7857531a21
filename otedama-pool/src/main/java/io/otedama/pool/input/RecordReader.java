package io.otedama.pool.input;

import static java.util.Map.entry;

import io.otedama.chain.Difficulty;
import io.otedama.internal.ExplicitValues;
import io.otedama.internal.RecordCopy;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.security.AddressRange;
import io.otedama.security.RateLimit;
import io.otedama.storage.journal.Durability;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds a section of the settings to a record: each component is read from the key of the same name, and keeps its
 * default if the key is absent. Not thread-safe.
 *
 * <pre>
 *   limits:                     StratumLimits(
 *     idleMillis: 600000   --&gt;      int idleMillis, …)     the Java type determines the syntax
 * </pre>
 */
final class RecordReader {
    /** The keys that take a ticker. A fee rate is not among them, because it would be read per 1,000 bytes. */
    private static final Set<String> AMOUNTS = Set.of("threshold", "maxFee", "maxBumpFee", "coldStorage");

    private final Section section;
    private final Map<String, String> names;

    /**
     * @param names the key names of components or enum constants that differ from their Java names; {@code a.b} is a
     *     key in a subsection, and an empty name means that it cannot be set
     */
    RecordReader(Section section, Map<String, String> names) {
        this.section = section;
        this.names = names;
    }

    /** The syntax of one value type in the settings. */
    private interface ValueReader {
        /**
         * Reads one value.
         *
         * @param defaultValue returned if the key is absent, or if its value is invalid, which is recorded as a problem
         */
        @Nullable
        Object read(Section section, String name, @Nullable Object defaultValue);
    }

    private static final Map<Type, ValueReader> READERS = Map.ofEntries(
            entry(
                    int.class,
                    (section, name, defaultValue) -> section.integer(name, (int) Objects.requireNonNull(defaultValue))),
            entry(
                    long.class,
                    (section, name, defaultValue) ->
                            section.longInteger(name, (long) Objects.requireNonNull(defaultValue))),
            entry(
                    boolean.class,
                    (section, name, defaultValue) -> section.has(name) ? section.flag(name) : defaultValue),
            entry(
                    Duration.class,
                    (section, name, defaultValue) ->
                            section.seconds(name, (Duration) Objects.requireNonNull(defaultValue))),
            entry(String.class, (section, name, defaultValue) -> orDefault(section.text(name), defaultValue)),
            entry(Path.class, (section, name, defaultValue) -> orDefault(section.path(name), defaultValue)),
            entry(
                    RateLimit.class,
                    (section, name, defaultValue) ->
                            rate(section, name, (RateLimit) Objects.requireNonNull(defaultValue))),
            entry(Difficulty.class, (section, name, defaultValue) -> orDefault(section.difficulty(name), defaultValue)),
            entry(InetSocketAddress.class, parsed(Section::text, ListenAddress::parse)),
            entry(ProofOfWork.class, parsed(Section::word, ProofOfWorks::byName)),
            entry(Durability.class, parsed(Section::word, Durability::parse)));

    private static final Pattern CONSTANT = Pattern.compile("[A-Z]+(_[A-Z]+)*");
    private static final Pattern NEXT_WORD = Pattern.compile("_(.)");

    /**
     * Reads the section into a copy of a record of defaults.
     *
     * @param unbound components that keep their default value
     */
    <T extends Record> T read(T defaultValue, Set<String> unbound) {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (RecordComponent component : defaultValue.getClass().getRecordComponents()) {
            if (!unbound.contains(component.getName())) {
                values.put(component.getName(), value(component, RecordCopy.value(component, defaultValue)));
            }
        }
        T result = section.problems().attempt(this::toSettingsKey, () -> RecordCopy.with(defaultValue, values));
        return result == null ? defaultValue : result;
    }

    /** Reads the values that the object does not set explicitly. Only their combination has to be valid. */
    <T extends Record> T readWithOverrides(T object) {
        Map<String, @Nullable Object> values = new HashMap<>();
        List<String> inSection = new ArrayList<>();
        for (RecordComponent component : object.getClass().getRecordComponents()) {
            String name = component.getName();
            Object objectValue = RecordCopy.value(component, object);
            values.put(name, merge(object, name, objectValue, value(component, objectValue)));
            String key = names.getOrDefault(name, name).split("\\.", -1)[0];
            if (!key.isEmpty() && section.has(key)) {
                inSection.add(name);
            }
        }
        T result = section.problems().attempt(this::toSettingsKey, () -> RecordCopy.with(object, values));
        return result == null ? object : ExplicitValues.derived(object, result, inSection);
    }

    /** Returns the value that was read, except for the parts of it that the object sets. */
    private static @Nullable Object merge(
            Record object, String name, @Nullable Object objectValue, @Nullable Object read) {
        if (ExplicitValues.isSet(object, name)) {
            return objectValue;
        }
        if (objectValue instanceof Record ownParts && read instanceof Record readParts) {
            Map<String, @Nullable Object> kept = new HashMap<>();
            Stream.of(ownParts.getClass().getRecordComponents())
                    .filter(part -> ExplicitValues.isSet(object, name + "." + part.getName()))
                    .forEach(part -> kept.put(part.getName(), RecordCopy.value(part, ownParts)));
            return RecordCopy.with(readParts, kept);
        }
        if (objectValue instanceof Map<?, ?> ownEntries && read instanceof Map<?, ?> readEntries) {
            Map<Object, Object> entries = new HashMap<>(readEntries);
            ownEntries.entrySet().stream()
                    .filter(entry -> ExplicitValues.isSet(object, name + "." + entry.getKey()))
                    .forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
            return entries;
        }
        return read;
    }

    private @Nullable Object value(RecordComponent component, @Nullable Object defaultValue) {
        String name = names.getOrDefault(component.getName(), component.getName());
        int dot = name.indexOf('.');
        if (dot < 0) {
            return name.isEmpty() ? defaultValue : value(section, name, component.getGenericType(), defaultValue);
        }
        Section inner = section.section(name.substring(0, dot));
        Object value = value(inner, name.substring(dot + 1), component.getGenericType(), defaultValue);
        inner.end();
        return value;
    }

    private @Nullable Object value(Section from, String name, Type type, @Nullable Object defaultValue) {
        Object typed = from.typed(name, Object.class);
        if (typed != null) {
            return typed;
        }
        if (defaultValue instanceof Integer millis && name.endsWith("Millis")) {
            return from.millis(name, millis);
        }
        if (defaultValue instanceof Long units && AMOUNTS.contains(name)) {
            return from.amount(name, units);
        }
        ValueReader reader = READERS.get(type);
        if (reader != null) {
            return reader.read(from, name, defaultValue);
        }
        if (defaultValue instanceof Record inner) {
            Record object = from.overlay(name, Record.class);
            Section keys = from.section(name);
            return object == null ? keys.record(inner, names) : keys.recordWithOverrides(object, names);
        }
        if (defaultValue instanceof Enum<?> constant) {
            return word(from, name, constant);
        }
        if (defaultValue instanceof List<?> && type instanceof ParameterizedType list) {
            boolean networks = list.getActualTypeArguments()[0] == AddressRange.class;
            return !from.has(name) ? defaultValue : networks ? from.networks(name) : from.texts(name);
        }
        if (defaultValue instanceof Map<?, ?> numbers) {
            boolean hasStringKeys =
                    type instanceof ParameterizedType map && map.getActualTypeArguments()[0] == String.class;
            return hasStringKeys ? from.amounts(name) : numbers(from.section(name), numbers);
        }
        throw new IllegalArgumentException("a " + type + " cannot be read from a settings file");
    }

    private static ValueReader parsed(
            BiFunction<Section, String, @Nullable String> accessor, Function<String, Object> parser) {
        return (section, name, defaultValue) -> {
            String text = accessor.apply(section, name);
            return text == null
                    ? defaultValue
                    : orDefault(section.attempt(name, () -> parser.apply(text)), defaultValue);
        };
    }

    /** Reads a token bucket's burst and rate; returns {@code defaultValue} if the key is absent or invalid. */
    private static RateLimit rate(Section section, String name, RateLimit defaultValue) {
        String text = section.text(name);
        if (text == null) {
            return defaultValue;
        }
        String[] parts = text.split("/", -1);
        Long burst = WrittenNumber.parseInteger(parts[0]);
        Long perSecond = parts.length == 2 ? WrittenNumber.parseInteger(parts[1]) : null;
        if (burst != null && perSecond != null) {
            return new RateLimit(burst, perSecond);
        }
        section.addProblem(
                name,
                "is not a rate limit",
                "Write BURST/PER_SECOND, default " + defaultValue.burst() + "/" + defaultValue.perSecond());
        return defaultValue;
    }

    private static @Nullable Object orDefault(@Nullable Object read, @Nullable Object defaultValue) {
        return read == null ? defaultValue : read;
    }

    private Object word(Section from, String name, Enum<?> defaultValue) {
        List<Enum<?>> all = List.of(defaultValue.getDeclaringClass().getEnumConstants());
        List<String> words = all.stream().map(this::word).toList();
        int chosen = from.choice(name, words);
        return chosen < 0 ? defaultValue : all.get(chosen);
    }

    private String word(Enum<?> constant) {
        return names.getOrDefault(
                constant.name(), constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** Reads one number for each enum constant. */
    private static Map<Object, Object> numbers(Section from, Map<?, ?> defaultValue) {
        Map<Object, Object> numbers = new HashMap<>(defaultValue);
        numbers.replaceAll((constant, number) -> from.integer(camelCase(constant.toString()), (int) number));
        from.end();
        return numbers;
    }

    /** Converts an engine key such as {@code guard.points.STALE_SHARE} to its spelling in the settings file. */
    private String toSettingsKey(String engineKey) {
        String inner = section.withoutPath(engineKey);
        return section.key(Stream.of(inner.split("\\.", -1))
                .map(part -> CONSTANT.matcher(part).matches() ? camelCase(part) : part)
                .reduce((a, b) -> a + '.' + b)
                .orElse(inner));
    }

    private static String camelCase(String constant) {
        return NEXT_WORD
                .matcher(constant.toLowerCase(Locale.ROOT))
                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }
}
