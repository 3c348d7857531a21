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
 *     idleMillis: 600000   --&gt;      int idleMillis, …)     the type says how the value is written
 * </pre>
 */
final class RecordReader {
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
    private interface Form {
        /**
         * Reads one value.
         *
         * @param unset returned if the key is absent, or if its value is invalid, which is recorded as a problem
         */
        @Nullable
        Object read(Section section, String name, @Nullable Object unset);
    }

    private static final Map<Type, Form> FORMS = Map.ofEntries(
            entry(int.class, (section, name, unset) -> section.integer(name, (int) Objects.requireNonNull(unset))),
            entry(long.class, (section, name, unset) -> section.baseUnits(name, (long) Objects.requireNonNull(unset))),
            entry(boolean.class, (section, name, unset) -> section.has(name) ? section.flag(name) : unset),
            entry(
                    Duration.class,
                    (section, name, unset) -> section.seconds(name, (Duration) Objects.requireNonNull(unset))),
            entry(String.class, (section, name, unset) -> or(section.text(name), unset)),
            entry(Path.class, (section, name, unset) -> or(section.path(name), unset)),
            entry(
                    RateLimit.class,
                    (section, name, unset) -> rate(section, name, (RateLimit) Objects.requireNonNull(unset))),
            entry(Difficulty.class, (section, name, unset) -> or(section.difficulty(name), unset)),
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
    <T extends Record> T read(T unset, Set<String> unbound) {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (RecordComponent component : unset.getClass().getRecordComponents()) {
            if (!unbound.contains(component.getName())) {
                values.put(component.getName(), value(component, RecordCopy.value(component, unset)));
            }
        }
        T made = section.problems().attempt(this::written, () -> RecordCopy.with(unset, values));
        return made == null ? unset : made;
    }

    /** Reads the values that the object does not set explicitly. Only their combination has to be valid. */
    <T extends Record> T readBeneath(T object) {
        Map<String, @Nullable Object> values = new HashMap<>();
        List<String> inSection = new ArrayList<>();
        for (RecordComponent component : object.getClass().getRecordComponents()) {
            String name = component.getName();
            Object own = RecordCopy.value(component, object);
            values.put(name, merged(object, name, own, value(component, own)));
            String key = names.getOrDefault(name, name).split("\\.", -1)[0];
            if (!key.isEmpty() && section.has(key)) {
                inSection.add(name);
            }
        }
        T made = section.problems().attempt(this::written, () -> RecordCopy.with(object, values));
        return made == null ? object : ExplicitValues.derived(object, made, inSection);
    }

    /** Returns the value that was read, except for the parts of it that the object sets. */
    private static @Nullable Object merged(Record object, String name, @Nullable Object own, @Nullable Object read) {
        if (ExplicitValues.isSet(object, name)) {
            return own;
        }
        if (own instanceof Record ownParts && read instanceof Record readParts) {
            Map<String, @Nullable Object> kept = new HashMap<>();
            Stream.of(ownParts.getClass().getRecordComponents())
                    .filter(part -> ExplicitValues.isSet(object, name + "." + part.getName()))
                    .forEach(part -> kept.put(part.getName(), RecordCopy.value(part, ownParts)));
            return RecordCopy.with(readParts, kept);
        }
        if (own instanceof Map<?, ?> ownEntries && read instanceof Map<?, ?> readEntries) {
            Map<Object, Object> entries = new HashMap<>(readEntries);
            ownEntries.entrySet().stream()
                    .filter(entry -> ExplicitValues.isSet(object, name + "." + entry.getKey()))
                    .forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
            return entries;
        }
        return read;
    }

    private @Nullable Object value(RecordComponent component, @Nullable Object unset) {
        String name = names.getOrDefault(component.getName(), component.getName());
        int dot = name.indexOf('.');
        if (dot < 0) {
            return name.isEmpty() ? unset : value(section, name, component.getGenericType(), unset);
        }
        Section inner = section.section(name.substring(0, dot));
        Object value = value(inner, name.substring(dot + 1), component.getGenericType(), unset);
        inner.end();
        return value;
    }

    private @Nullable Object value(Section from, String name, Type type, @Nullable Object unset) {
        Object typed = from.typed(name, Object.class);
        if (typed != null) {
            return typed;
        }
        if (unset instanceof Integer millis && name.endsWith("Millis")) {
            return from.millis(name, millis);
        }
        Form form = FORMS.get(type);
        if (form != null) {
            return form.read(from, name, unset);
        }
        if (unset instanceof Record inner) {
            Record object = from.overlay(name, Record.class);
            Section keys = from.section(name);
            return object == null ? keys.record(inner, names) : keys.recordBeneath(object, names);
        }
        if (unset instanceof Enum<?> constant) {
            return word(from, name, constant);
        }
        if (unset instanceof List<?> && type instanceof ParameterizedType list) {
            boolean networks = list.getActualTypeArguments()[0] == AddressRange.class;
            return !from.has(name) ? unset : networks ? from.networks(name) : from.texts(name);
        }
        if (unset instanceof Map<?, ?> numbers) {
            boolean named = type instanceof ParameterizedType map && map.getActualTypeArguments()[0] == String.class;
            return named ? from.amounts(name) : numbers(from.section(name), numbers);
        }
        throw new IllegalArgumentException("a " + type + " cannot be read from a settings file");
    }

    private static Form parsed(BiFunction<Section, String, @Nullable String> written, Function<String, Object> parser) {
        return (section, name, unset) -> {
            String text = written.apply(section, name);
            return text == null ? unset : or(section.attempt(name, () -> parser.apply(text)), unset);
        };
    }

    /** Reads a token bucket's burst and rate; returns {@code defaultValue} if the key is absent or invalid. */
    private static RateLimit rate(Section section, String name, RateLimit unset) {
        String text = section.text(name);
        if (text == null) {
            return unset;
        }
        String[] parts = text.split("/", -1);
        Long burst = WrittenNumber.whole(parts[0]);
        Long perSecond = parts.length == 2 ? WrittenNumber.whole(parts[1]) : null;
        if (burst != null && perSecond != null) {
            return new RateLimit(burst, perSecond);
        }
        section.wrong(
                name,
                "is not a rate limit",
                "Write BURST/PER_SECOND, default " + unset.burst() + "/" + unset.perSecond());
        return unset;
    }

    private static @Nullable Object or(@Nullable Object read, @Nullable Object unset) {
        return read == null ? unset : read;
    }

    private Object word(Section from, String name, Enum<?> unset) {
        List<Enum<?>> all = List.of(unset.getDeclaringClass().getEnumConstants());
        List<String> words = all.stream().map(this::word).toList();
        int chosen = from.choice(name, words);
        return chosen < 0 ? unset : all.get(chosen);
    }

    private String word(Enum<?> constant) {
        return names.getOrDefault(
                constant.name(), constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** Reads one number for each enum constant. */
    private static Map<Object, Object> numbers(Section from, Map<?, ?> unset) {
        Map<Object, Object> numbers = new HashMap<>(unset);
        numbers.replaceAll((constant, number) -> from.integer(camelCase(constant.toString()), (int) number));
        from.end();
        return numbers;
    }

    /** Converts an engine key such as {@code guard.points.STALE_SHARE} to its spelling in the settings file. */
    private String written(String engineKey) {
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
