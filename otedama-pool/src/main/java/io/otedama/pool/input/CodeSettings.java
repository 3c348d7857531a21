package io.otedama.pool.input;

import io.otedama.pool.input.EnvironmentSettings.Text;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Settings that an embedding application sets in Java code, stored under the dotted keys of {@code pool.yaml}. They
 * are merged into the content of the settings file and override it, so that the same reader validates the values from
 * both sources. Strings are taken literally: a password may contain <code>${</code> or a comma. Not thread-safe.
 */
public final class CodeSettings {
    /** In the order of the calls, so that the last one wins. A null value removes the key. */
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    /** A value that already has the type of its setting, such as a {@code GuardConfig}. */
    record Typed(Object value) {}

    /** Sets a key to a map, a collection, or any value whose {@code toString} is its form in the file. */
    public void put(String key, Object value) {
        replace(key, written(key, value));
    }

    /** Marks the value of a key as an object that {@link Section#typed} hands to the reader unchanged. */
    public static Object typed(String key, Object value) {
        return new Typed(Objects.requireNonNull(value, key));
    }

    /** Appends to a list. The list replaces that of the file. */
    public void add(String key, Object value) {
        List<Object> list = new ArrayList<>();
        if (values.get(key) instanceof List<?> earlier) {
            list.addAll(earlier);
        }
        list.add(written(key, value));
        replace(key, list);
    }

    /** Unsets a key, even if the file or the environment sets it. */
    public void remove(String key) {
        replace(key, null);
    }

    private void replace(String key, @Nullable Object value) {
        values.remove(key);
        values.put(key, value);
    }

    /** Returns the keys that were set or removed. */
    public Set<String> keys() {
        return Set.copyOf(values.keySet());
    }

    /** Returns a copy that later changes do not affect. */
    public CodeSettings copy() {
        CodeSettings copy = new CodeSettings();
        copy.values.putAll(values);
        return copy;
    }

    /** Writes these settings into a document, keeping its other keys. */
    public void applyTo(Map<String, Object> document, Problems problems) {
        values.forEach((key, value) -> {
            String[] path = key.split("\\.", -1);
            Map<String, Object> section = document;
            for (int i = 0; i < path.length - 1; i++) {
                Object existing = section.get(path[i]);
                if (existing instanceof Typed) {
                    problems.add(key, "is part of " + path[i] + ", which is set as an object", "Set it in that object");
                    return;
                }
                Map<String, Object> inner = editableCopy(existing);
                section.put(path[i], inner);
                section = inner;
            }
            String name = path[path.length - 1];
            if (value == null) {
                section.remove(name);
            } else {
                section.put(name, value);
            }
        });
    }

    private static Map<String, Object> editableCopy(@Nullable Object section) {
        if (!(section instanceof Map<?, ?> map)) {
            return new LinkedHashMap<>();
        }
        Map<String, Object> copy =
                FlatSettings.isRelaxed(map) ? new TreeMap<>(FlatSettings.RELAXED) : new LinkedHashMap<>();
        map.forEach((name, value) -> copy.put(String.valueOf(name), value));
        return copy;
    }

    private static Object written(String key, @Nullable Object given) {
        Object value = Objects.requireNonNull(given, key);
        if (value instanceof Typed) {
            return value;
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> section = new LinkedHashMap<>();
            map.forEach((name, inner) -> section.put(String.valueOf(name), written(key + "." + name, inner)));
            return section;
        }
        if (value instanceof Collection<?> list) {
            return list.stream().map(element -> written(key, element)).toList();
        }
        boolean isNumber = value instanceof Number number && Double.isFinite(number.doubleValue());
        return new Text(
                isNumber ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString() : value.toString(),
                false);
    }
}
