package io.otedama.pool.input;

import io.otedama.pool.input.EnvironmentSettings.Text;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts flat settings from a map or a properties file into the nested form that {@link YamlFile} produces. Letter
 * case, hyphens and underscores in keys are ignored.
 *
 * <pre>
 *   nodes[0].url=…   payments.max-fee=100   zmq=A,B     --&gt;     {nodes: [{url: …}], payments: {maxFee: 100}, zmq: [A, B]}
 * </pre>
 */
public final class FlatSettings {
    /** YAML's limit for the length of a key. It also bounds the nesting depth. */
    private static final int MAX_KEY_CHARS = 1_024;

    private static final int SHOWN_KEY_CHARS = 40;
    private static final Pattern PART = Pattern.compile("\\[[^]]*]|[^.\\[]+");

    /** Matches a list index. A longer number in brackets is treated as a key, such as an address. */
    private static final Pattern INDEX = Pattern.compile("\\[(0|[1-9]\\d{0,3})]");

    static final Comparator<String> RELAXED =
            Comparator.comparing(key -> key.replace("-", "").replace("_", ""), String.CASE_INSENSITIVE_ORDER);

    private FlatSettings() {}

    /**
     * Converts flat settings to a nested document.
     *
     * @param settings keys may be paths; values may be maps, collections or any object with a string form
     */
    public static Map<String, Object> document(Map<?, ?> settings, Problems problems) {
        Map<String, Object> root = new TreeMap<>(RELAXED);
        settings.forEach((key, value) -> {
            String name = repairEncoding(String.valueOf(key));
            // After a byte order mark, Properties mistakes a comment for a key.
            if (!name.startsWith("#") && !name.startsWith("!")) {
                add(root, name, value, problems);
            }
        });
        root.replaceAll((key, value) -> convertIndexedToLists(key, value, problems));
        return root;
    }

    /**
     * Re-decodes text that was misread as Latin-1, and strips a byte order mark. Java and Spring read a properties file
     * as Latin-1, but editors save it as UTF-8, some with a byte order mark.
     */
    public static String repairEncoding(String text) {
        String utf8 = new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        boolean isMisread = new String(utf8.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).equals(text);
        return (isMisread ? utf8 : text).replaceFirst("^\ufeff", "");
    }

    /** Returns whether a section was created by this class, and so matches keys leniently. */
    static boolean isRelaxed(Map<?, ?> section) {
        return section instanceof SortedMap<?, ?> sorted && RELAXED.equals(sorted.comparator());
    }

    private static void add(Map<String, Object> root, String key, @Nullable Object value, Problems problems) {
        if (key.length() > MAX_KEY_CHARS) {
            problems.add(
                    key.substring(0, SHOWN_KEY_CHARS) + "…",
                    "is a key of " + key.length() + " characters",
                    "Use at most " + MAX_KEY_CHARS);
        } else if (value instanceof Map<?, ?> section) {
            section.forEach((name, inner) -> add(root, key + "." + name, inner, problems));
        } else if (value instanceof Collection<?> list && !list.isEmpty()) {
            int index = 0;
            for (Object element : list) {
                add(root, key + "[" + index++ + "]", element, problems);
            }
        } else if (value != null
                && !put(root, key, value instanceof Collection ? List.of() : new Text(text(value), true))) {
            problems.add(key, "is given twice, or both as a value and as a section", "Give it once");
        }
    }

    private static String text(Object value) {
        boolean isNumber = value instanceof Number number && Double.isFinite(number.doubleValue());
        return isNumber
                ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString()
                : repairEncoding(value.toString());
    }

    @SuppressWarnings("unchecked") // Every map in the tree is created by this class.
    private static boolean put(Map<String, Object> root, String key, Object value) {
        List<String> parts = PART.matcher(key)
                .results()
                .map(MatchResult::group)
                .map(part -> INDEX.matcher(part).matches() ? part : part.replaceAll("^\\[|]$", ""))
                .toList();
        Map<String, Object> section = root;
        for (String part : parts.subList(0, Math.max(parts.size() - 1, 0))) {
            if (!(section.computeIfAbsent(part, unused -> new TreeMap<>(RELAXED)) instanceof Map<?, ?> inner)) {
                return false;
            }
            section = (Map<String, Object>) inner;
        }
        return section.putIfAbsent(parts.isEmpty() ? key : parts.get(parts.size() - 1), value) == null;
    }

    @SuppressWarnings("unchecked")
    private static Object convertIndexedToLists(String key, Object value, Problems problems) {
        if (!(value instanceof Map)) {
            return value;
        }
        Map<String, Object> section = (Map<String, Object>) value;
        section.replaceAll((name, inner) ->
                convertIndexedToLists(key + (name.startsWith("[") ? "" : ".") + name, inner, problems));
        if (section.keySet().stream().noneMatch(INDEX.asMatchPredicate())) {
            return section;
        }
        List<Object> list = new ArrayList<>();
        while (section.containsKey("[" + list.size() + "]")) {
            list.add(section.remove("[" + list.size() + "]"));
        }
        if (!section.isEmpty()) {
            problems.add(
                    key + "[" + list.size() + "]",
                    "is missing before " + section.keySet().iterator().next(),
                    "Number the elements consecutively from 0");
        }
        return list;
    }
}
