package io.otedama.pool.embed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Collects the keys of one section of {@code pool.yaml} for {@link OtedamaBuilder}. Not thread-safe. */
abstract class SectionOptions {
    private final Map<String, Object> values = new LinkedHashMap<>();

    final void put(String key, Object value) {
        values.put(key, Objects.requireNonNull(value, key));
    }

    final void add(String key, Object value) {
        List<Object> list = new ArrayList<>();
        if (values.get(key) instanceof List<?> existing) {
            list.addAll(existing);
        }
        list.add(Objects.requireNonNull(value, key));
        values.put(key, list);
    }

    final Map<String, Object> values() {
        return values;
    }
}
