package io.otedama.pool.input;

import io.otedama.internal.Log;
import io.otedama.pool.input.EnvironmentSettings.Text;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Settings that an embedding application sets in Java code, stored under the dotted keys of {@code pool.yaml}. They
 * are merged into the content of the settings file and override it, so that the same reader validates the values from
 * both sources. Strings are taken literally: a password may contain <code>${</code> or a comma. Not thread-safe.
 */
public final class CodeSettings {
    private static final Log LOG = Log.of(CodeSettings.class);

    /** The values in call order, so that the last call wins. A null value removes the key. */
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    /** The lists whose entries inherit from the file's entries of the same name. */
    private final Map<String, NamedEntries> namedLists = new HashMap<>();

    private final Set<String> warnIfReplaced = new TreeSet<>();

    /** A value that already has the type of its setting, such as a {@code Durability}, and replaces the file's. */
    record Typed(Object value) {}

    /**
     * A settings object, such as a {@code GuardConfig}, that its reader merges with the other sources of its key.
     *
     * @param underlying the value of the key from those other sources
     */
    record Overlay(Object value, @Nullable Object underlying) {}

    /** Sets a key to a map, a collection, or any value whose {@code toString} is its form in the file. */
    public void put(String key, Object value) {
        namedLists.remove(key);
        replace(key, toSettingsValue(key, value));
    }

    /** Marks the value of a key as an object that {@link Section#typed} hands to the reader unchanged. */
    public static Object typed(String key, Object value) {
        return new Typed(Objects.requireNonNull(value, key));
    }

    /**
     * Marks the value of a key as an object for {@link Section#overlay}, which is merged with the other sources of that
     * key instead of replacing them.
     */
    public static Object overlay(String key, Object value) {
        return new Overlay(Objects.requireNonNull(value, key), null);
    }

    /** Appends to a list. The list replaces that of the file. */
    public void add(String key, Object value) {
        List<Object> list = values.get(key) instanceof List<?> earlier ? new ArrayList<>(earlier) : new ArrayList<>();
        list.add(toSettingsValue(key, value));
        replace(key, list);
    }

    /** Like {@link #add}, but the entry keeps the other keys of the file's entry that has the same name. */
    public void add(NamedEntries list, Map<String, Object> entry) {
        namedLists.put(list.key(), list);
        add(list.key(), entry);
    }

    /**
     * Like {@link #add}, but logs a warning if this replaces a list from the settings, whose loss would otherwise go
     * unnoticed.
     */
    public void addAndWarnOfReplaced(String key, Object value) {
        warnIfReplaced.add(key);
        add(key, value);
    }

    /** Unsets a key, even if the file or the environment sets it. */
    public void remove(String key) {
        replace(key, null);
    }

    private void replace(String key, @Nullable Object value) {
        Object earlier = values.remove(key);
        values.put(key, combine(earlier, value));
    }

    /** Returns the keys that were set or removed, and that the environment therefore no longer sets. */
    public Set<String> keys() {
        return values.keySet().stream()
                .filter(key -> !(values.get(key) instanceof Overlay overlay) || overlay.underlying() != null)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns a copy that later changes do not affect. */
    public CodeSettings copy() {
        CodeSettings copy = new CodeSettings();
        copy.values.putAll(values);
        copy.namedLists.putAll(namedLists);
        copy.warnIfReplaced.addAll(warnIfReplaced);
        return copy;
    }

    /**
     * Writes these settings into a document, keeping its other keys.
     *
     * @param variables the environment, in which one variable may hold a whole section or list
     */
    public void applyTo(Map<String, Object> document, Map<String, String> variables, Problems problems) {
        EnvironmentSettings environment = new EnvironmentSettings(variables, Set.of());
        for (String key : warnIfReplaced) {
            if (document.get(key) != null || environment.has(key)) {
                LOG.warn(
                        "The application sets {}, so the entries in the settings will not be used. To keep both, list"
                                + " them all in one place",
                        key);
            }
        }
        for (String key : partlySetKeys()) {
            Text text = environment.value(key, problems);
            Object parsed = text == null ? null : EnvironmentSettings.parseNested(key, text, problems);
            if (parsed instanceof Map || parsed instanceof List) {
                write(document, key, parsed, problems);
            }
        }
        values.forEach((key, value) -> {
            NamedEntries list = namedLists.get(key);
            Object merged =
                    list != null && value instanceof List<?> entries ? list.inherit(entries, document.get(key)) : value;
            write(document, key, merged, problems);
        });
    }

    /** Returns the sections and lists of which these settings replace only a part, outermost first. */
    private Set<String> partlySetKeys() {
        Set<String> keys = new TreeSet<>(namedLists.keySet());
        for (String key : values.keySet()) {
            for (int dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
                keys.add(key.substring(0, dot));
            }
        }
        return keys;
    }

    private static void write(Map<String, Object> document, String key, @Nullable Object value, Problems problems) {
        String[] path = key.split("\\.", -1);
        Map<String, Object> section = document;
        for (int i = 0; i < path.length - 1; i++) {
            Object existing = section.get(path[i]);
            if (existing instanceof Typed || existing instanceof Overlay) {
                problems.add(key, "is part of " + path[i] + ", which is set as an object", "Set it in that object");
                return;
            }
            Map<String, Object> inner = editableCopy(existing);
            section.put(path[i], inner);
            section = inner;
        }
        section.compute(path[path.length - 1], (name, earlier) -> combine(earlier, value));
    }

    /**
     * Combines an earlier and a later value of a key. The later one wins, but an overlay keeps the earlier one as its
     * underlying value.
     */
    static @Nullable Object combine(@Nullable Object earlier, @Nullable Object later) {
        if (later instanceof Overlay overlay && overlay.underlying() == null) {
            return new Overlay(overlay.value(), earlier instanceof Overlay replaced ? replaced.underlying() : earlier);
        }
        return later;
    }

    static Map<String, Object> editableCopy(@Nullable Object section) {
        if (!(section instanceof Map<?, ?> map)) {
            return new LinkedHashMap<>();
        }
        Map<String, Object> copy =
                FlatSettings.isRelaxed(map) ? new TreeMap<>(FlatSettings.RELAXED) : new LinkedHashMap<>();
        map.forEach((name, value) -> copy.put(String.valueOf(name), value));
        return copy;
    }

    private static Object toSettingsValue(String key, @Nullable Object input) {
        Object value = Objects.requireNonNull(input, key);
        if (value instanceof Typed || value instanceof Overlay) {
            return value;
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> section = new LinkedHashMap<>();
            map.forEach((name, inner) -> section.put(String.valueOf(name), toSettingsValue(key + "." + name, inner)));
            return section;
        }
        if (value instanceof Collection<?> list) {
            return list.stream().map(element -> toSettingsValue(key, element)).toList();
        }
        boolean isNumber = value instanceof Number number && Double.isFinite(number.doubleValue());
        return new Text(
                isNumber ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString() : value.toString(),
                false);
    }
}
