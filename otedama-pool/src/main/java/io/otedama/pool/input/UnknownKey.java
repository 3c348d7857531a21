package io.otedama.pool.input;

import io.otedama.error.NearestKey;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Suggests what the operator meant by a key that is not a setting. */
final class UnknownKey {
    /** The keys of other mining software, which are a likelier mistake than a typing error. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "pass", "password",
            "passwd", "password",
            "pwd", "password",
            "username", "user",
            "login", "user",
            "worker", "user",
            "quota", "weight");

    private UnknownKey() {}

    /**
     * @param path of the key's section, with a dot at its end; empty for the root
     * @param known the keys of that section
     * @param emptySection the last empty section before the key, into which it may belong; null if there is none
     */
    static String remedy(String path, String name, Set<String> known, @Nullable String emptySection) {
        int dot = name.indexOf('.');
        if (dot > 0 && known.contains(name.substring(0, dot))) {
            return "Write " + name.substring(dot + 1) + " on a line of its own below " + name.substring(0, dot)
                    + ":, indented";
        }
        Optional<String> near = Optional.ofNullable(SYNONYMS.get(name.toLowerCase(Locale.ROOT)))
                .filter(known::contains)
                .or(() -> NearestKey.of(name, known));
        if (near.isPresent()) {
            return "Did you mean " + path + near.get() + "?";
        }
        return emptySection == null
                ? "Known here: " + known.stream().sorted().collect(Collectors.joining(", "))
                : "Indent it by two spaces if it belongs to " + path + emptySection;
    }
}
