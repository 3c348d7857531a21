package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.ClientText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps miners' user agents to {@link Firmware} profiles for one algorithm. The built-in rows and their format are in
 * the resource {@code firmware.txt}; an operator's rows take precedence. Immutable.
 */
@Internal
public final class FirmwareTable {
    /** The system property that names an operator's firmware file. */
    public static final String PROPERTY = "otedama.firmware";

    private static final String FILE = "firmware.txt";

    /** The maximum number of rows in a file. */
    public static final int MAX_ROWS = 1_000;

    /** How much of a user agent is matched. Stratum V2 allows no more. */
    private static final int MAX_USER_AGENT_CHARS = 512;

    private static final FirmwareTable SIZES_ONLY = builtIn("", null);

    private final List<Firmware> rows;
    private final @Nullable FirmwareTable behind;

    private FirmwareTable(List<Firmware> rows, @Nullable FirmwareTable behind) {
        this.rows = List.copyOf(rows);
        this.behind = behind;
    }

    /** Returns the built-in rows without their difficulties, which depend on the algorithm. */
    public static FirmwareTable sizesOnly() {
        return SIZES_ONLY;
    }

    /**
     * Returns the built-in rows for an algorithm.
     *
     * @param floor the operator's minimum difficulty, which no row may undercut; null if none is set
     */
    public static FirmwareTable builtIn(String algorithm, @Nullable Difficulty floor) {
        try (InputStream in = Objects.requireNonNull(FirmwareTable.class.getResourceAsStream(FILE), FILE)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return new FirmwareTable(
                    new FirmwareReader(FILE, algorithm, floor).read(text.lines().toList()), null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the built-in rows, overridden by the file named in the system property {@value #PROPERTY}, if it is set.
     *
     * @throws ConfigurationException naming each invalid line of that file
     */
    public static FirmwareTable load(String algorithm, @Nullable Difficulty floor) {
        return load(null, algorithm, floor);
    }

    /**
     * Like {@link #load(String, Difficulty)}, with one more file whose rows take precedence.
     *
     * @param file that file, or null
     */
    public static FirmwareTable load(@Nullable Path file, String algorithm, @Nullable Difficulty floor) {
        String propertyPath = System.getProperty(PROPERTY);
        FirmwareTable defaults = builtIn(algorithm, floor);
        FirmwareTable table =
                propertyPath == null ? defaults : defaults.overriddenBy(parsePath(propertyPath), algorithm, floor);
        return file == null ? table : table.overriddenBy(file, algorithm, floor);
    }

    /** Parses a path, expanding a leading {@code ~/}, which shells do not expand after an equals sign. */
    private static Path parsePath(String text) {
        try {
            return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
        } catch (InvalidPathException e) {
            throw new ConfigurationException(
                    PROPERTY,
                    "is not a path: " + e.getReason(),
                    "Use only ASCII characters in the path, or start with LC_ALL=C.UTF-8 in the environment");
        }
    }

    /** Validates a firmware table file and returns its errors, each with its line. */
    public static List<ConfigProblem> problems(Path file) {
        try {
            SIZES_ONLY.overriddenBy(file, "", null);
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems();
        }
    }

    FirmwareTable overriddenBy(Path file, String algorithm, @Nullable Difficulty floor) {
        try {
            List<String> lines =
                    SavedText.decode(BoundedFile.readConfig(file)).lines().toList();
            return new FirmwareTable(new FirmwareReader(file.toString(), algorithm, floor).read(lines), this);
        } catch (IOException e) {
            throw new ConfigurationException(
                    file.toString(),
                    Files.exists(file) ? "cannot be read: " + e : "does not exist",
                    "Give the path of a firmware table file, as `firmware` in the settings or with -D" + PROPERTY
                            + "=FILE");
        }
    }

    /** Returns the profile that matches a user agent, or {@link Firmware#UNKNOWN}. */
    public Firmware of(String userAgent) {
        return of(userAgent, false);
    }

    /** Like {@link #of(String)}, and on a Stratum V2 extended channel also considers the rows for those. */
    public Firmware of(String userAgent, boolean isExtendedChannel) {
        String name = ClientText.lowerCase(ClientText.head(userAgent, MAX_USER_AGENT_CHARS));
        Firmware found = null;
        int bestRank = 0;
        for (Firmware row : rows) {
            int rank = row.matchRank(name, isExtendedChannel);
            if (rank > bestRank) {
                found = row;
                bestRank = rank;
            }
        }
        if (found != null) {
            return found;
        }
        return behind == null ? Firmware.UNKNOWN : behind.of(userAgent, isExtendedChannel);
    }

    /** Returns all rows, in matching order. */
    public List<Firmware> rows() {
        return behind == null
                ? rows
                : Stream.concat(rows.stream(), behind.rows().stream()).toList();
    }
}
