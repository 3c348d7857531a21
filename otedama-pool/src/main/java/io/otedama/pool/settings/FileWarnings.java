package io.otedama.pool.settings;

import io.otedama.internal.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logs warnings about a settings file that is valid but probably not as intended: a password in a world-readable file,
 * or a key without a value.
 */
final class FileWarnings {
    private static final Log LOG = Log.of(PoolOptions.class);
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(?:password|passphrase|secret)[^.]*$");
    private static final Pattern SECRET_IN_URL =
            Pattern.compile("://[^/@:]*:(?!\\$\\{\\w*}@)[^/]+@|(?:password|passphrase|secret)=(?!['\"]?\\$\\{)");

    private FileWarnings() {}

    /**
     * Warns if a world-readable file contains a secret.
     *
     * @param settings the file's own settings, before command-line options override any
     */
    static void warnAboutSecrets(@Nullable Path file, Map<?, ?> settings) {
        if (file != null && exposesSecret(file, settings)) {
            LOG.warn(
                    "{} contains a password and is world-readable. Run chmod 600 {}, or write the password as"
                            + " ${NAME}",
                    file,
                    file);
        }
    }

    static boolean exposesSecret(Path file, Map<?, ?> settings) {
        return isWorldReadable(file) && values("", settings).anyMatch(Value::isSecret);
    }

    /** Warns about keys without a value, which are treated as omitted. */
    static void warnAboutEmptyKeys(@Nullable Path file, Map<?, ?> settings) {
        List<String> empty = values("", settings)
                .filter(value -> value.text == null)
                .map(Value::key)
                .toList();
        if (!empty.isEmpty()) {
            LOG.warn(
                    "{}: no value is given for {}, so the default applies. Add a value, or indent the "
                            + "section's keys below it",
                    file,
                    String.join(", ", empty));
        }
    }

    private static boolean isWorldReadable(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException e) {
            return false; // This file system has no POSIX permissions.
        }
    }

    /** A value in the settings file, with its full dotted key. */
    private record Value(String key, @Nullable Object text) {
        boolean isSecret() {
            String written = String.valueOf(text);
            boolean isSecretKey = SECRET_KEY.matcher(key).find();
            return (isSecretKey && text != null && !written.startsWith("${"))
                    || SECRET_IN_URL.matcher(written).find();
        }
    }

    /** Returns all leaf values, in file order. */
    private static Stream<Value> values(String key, @Nullable Object value) {
        if (value instanceof Map<?, ?> section) {
            String prefix = key.isEmpty() ? "" : key + ".";
            return section.entrySet().stream().flatMap(entry -> values(prefix + entry.getKey(), entry.getValue()));
        }
        if (value instanceof List<?> list) {
            return IntStream.range(0, list.size()).boxed().flatMap(i -> values(key + "[" + i + "]", list.get(i)));
        }
        return Stream.of(new Value(key, value));
    }
}
