package io.otedama.pool.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds keys of a settings file with nothing behind them: they count as left out, which may not be what was meant. */
public final class EmptyKeys {
    private EmptyKeys() {}

    /** The whole keys, in the order of the file. */
    public static List<String> of(Map<?, ?> document) {
        List<String> found = new ArrayList<>();
        collect("", document, found);
        return found;
    }

    private static void collect(String path, @Nullable Object value, List<String> found) {
        if (value instanceof Map<?, ?> section) {
            section.forEach((key, inner) -> collect(path.isEmpty() ? "" + key : path + "." + key, inner, found));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                collect(path + "[" + i + "]", list.get(i), found);
            }
        } else if (value == null) {
            found.add(path);
        }
    }
}
