package io.otedama.pool.input;

import io.otedama.internal.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A list of sections in which one key identifies each entry, as {@code chain} does in {@code merged}.
 *
 * @param key the key of the list
 * @param nameKey the key that identifies an entry
 * @param canonical maps all spellings of a name to one
 * @param conflicts for a key of an entry, the keys that cannot be combined with it, and that it therefore replaces
 */
public record NamedEntries(
        String key, String nameKey, UnaryOperator<String> canonical, Map<String, Set<String>> conflicts) {
    private static final Log LOG = Log.of(NamedEntries.class);

    /** Creates a list whose names have only one spelling. */
    public NamedEntries(String key, String nameKey, Map<String, Set<String>> conflicts) {
        this(key, nameKey, UnaryOperator.identity(), conflicts);
    }

    /**
     * Completes each entry that the application has added with the other keys of the settings entry of the same name,
     * and warns about settings entries that match none.
     *
     * @param configured the value under {@link #key} in the settings: a list, a single entry or null
     */
    List<Object> inherit(List<?> added, @Nullable Object configured) {
        List<?> inSettings = configured instanceof List<?> list
                ? list
                : Stream.ofNullable(configured).toList();
        List<Object> unmatched = new ArrayList<>(inSettings);
        List<Object> completed = new ArrayList<>();
        for (Object entry : added) {
            Object sameNamed = unmatched.stream()
                    .filter(other -> nameOf(other).equals(nameOf(entry)))
                    .findFirst()
                    .orElse(null);
            if (sameNamed != null) {
                unmatched.remove(sameNamed);
            }
            completed.add(sameNamed != null && entry instanceof Map<?, ?> keys ? merge(keys, sameNamed) : entry);
        }
        if (!unmatched.isEmpty()) {
            LOG.warn(
                    "The application's {} replace those of the settings, so {} will not be used. Add them to the"
                            + " builder by name to keep them",
                    key,
                    unmatched.stream().map(this::nameOf).toList());
        }
        return completed;
    }

    private Map<String, Object> merge(Map<?, ?> keys, Object sameNamed) {
        Map<String, Object> all = CodeSettings.editableCopy(sameNamed);
        keys.keySet().forEach(name -> all.keySet().removeAll(conflicts.getOrDefault(String.valueOf(name), Set.of())));
        keys.forEach((name, value) ->
                all.compute(String.valueOf(name), (unused, earlier) -> CodeSettings.combine(earlier, value)));
        return all;
    }

    private String nameOf(@Nullable Object entry) {
        Object name = entry instanceof Map<?, ?> section ? section.get(nameKey) : null;
        return name == null ? "" : canonical.apply(name.toString().strip());
    }
}
