package io.otedama.pool.input;

import io.otedama.error.ConfigurationException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Parses a file path from the settings or an option. It expands a leading {@code ~/} to the home directory, since no
 * shell has done so.
 */
public final class TypedPath {
    private static final Pattern COUNTERS_FOLDER = Pattern.compile(".*/hsperfdata_[^/]+");
    private static final Pattern URL = Pattern.compile("(?i)file:.*");

    private TypedPath() {}

    /**
     * Parses a path.
     *
     * @throws ConfigurationException with the key {@code path}, if the text is empty, invalid, a URL or relative to
     *     another user's home directory
     */
    public static Path parse(String text) {
        if (text.isBlank()) {
            throw problem("is empty", "Name a file or directory, or leave it out");
        }
        if (URL.matcher(text).matches()) {
            throw problem("is a URL", "Write the path alone, such as /var/lib/otedama");
        }
        boolean startsAtHome = text.equals("~") || text.startsWith("~/") || text.startsWith("~\\");
        if (text.startsWith("~") && !startsAtHome) {
            throw problem("begins with the home directory of another user", "Write an absolute path");
        }
        try {
            return startsAtHome ? Path.of(home(), text.substring(1)) : requireAnchored("path", Path.of(text));
        } catch (InvalidPathException e) {
            boolean hasNonAscii = text.chars().anyMatch(c -> c > '~');
            throw problem(
                    "is not a path: " + e.getReason(),
                    hasNonAscii ? EnvironmentText.LOCALE_REMEDY : "Name a file or directory");
        }
    }

    /**
     * Rejects a relative path if Java has lost the caller's directory. A starting JVM enters the folder of its performance
     * counters, and stays there if it may not read the directory that it came from. Later JVMs delete the files in that folder.
     */
    public static Path requireAnchored(String key, Path path) {
        if (!path.isAbsolute()
                && COUNTERS_FOLDER.matcher(System.getProperty("user.dir", "")).matches()) {
            throw new ConfigurationException(
                    key,
                    "is a relative path, but this user may not read the working directory",
                    "Write an absolute path, or change to another directory");
        }
        return path;
    }

    /** Returns {@code $HOME}, which a service may set, or else the JVM's {@code user.home}. */
    private static String home() {
        String home = System.getenv("HOME");
        return home == null || home.isEmpty() ? System.getProperty("user.home") : home;
    }

    private static ConfigurationException problem(String problem, String remedy) {
        return new ConfigurationException("path", problem, remedy);
    }

    /** Like {@link #parse}, as a picocli converter for options. */
    public static Path ofOption(String text) {
        try {
            return parse(text);
        } catch (ConfigurationException e) {
            throw InvalidOption.because("'" + text + "' " + e.problems().get(0).problem() + ". "
                    + e.problems().get(0).remedy());
        }
    }
}
