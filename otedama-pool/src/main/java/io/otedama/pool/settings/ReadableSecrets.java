package io.otedama.pool.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a settings file with a password in it that every user of the machine can read. */
final class ReadableSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(PoolOptions.class);
    private static final Pattern OF_SECRETS = Pattern.compile("password|passphrase|secret");
    private static final Pattern IN_URL =
            Pattern.compile("://[^/@:]*:(?!\\$\\{[^}]*}@)[^/]+@|(?:password|passphrase|secret)=(?!['\"]?\\$\\{)");

    private ReadableSecrets() {}

    /**
     * @param settings of that file alone, before options replace some
     */
    static void warn(@Nullable Path file, Map<?, ?> settings) {
        if (file != null && areIn(file, settings)) {
            LOG.warn(
                    "{} has a password, and every user of this machine can read it: chmod 600 {}, or write the password"
                            + " as ${NAME}",
                    file,
                    file);
        }
    }

    static boolean areIn(Path file, Map<?, ?> settings) {
        return isForEverybody(file) && hasSecret("", settings);
    }

    private static boolean isForEverybody(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException e) {
            return false; // this system has other rights
        }
    }

    private static boolean hasSecret(String key, Object value) {
        if (value instanceof Map<?, ?> section) {
            return section.entrySet().stream().anyMatch(e -> hasSecret(String.valueOf(e.getKey()), e.getValue()));
        }
        if (value instanceof List<?> list) {
            return list.stream().anyMatch(part -> hasSecret(key, part));
        }
        String text = String.valueOf(value);
        boolean named = OF_SECRETS.matcher(key.toLowerCase(Locale.ROOT)).find();
        return (named && value != null && !text.startsWith("${"))
                || IN_URL.matcher(text).find();
    }
}
