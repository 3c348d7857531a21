package io.otedama.spi;

import io.otedama.chain.Difficulty;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.spi.Firmware.Rolling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Firmware by user agent, for one algorithm. The built-in rows are {@code firmware.txt} beside this class, which says how a row
 * is written; an operator's rows come before them. Immutable.
 */
public final class FirmwareTable {
    /** System property that names an operator's file. */
    public static final String PROPERTY = "otedama.firmware";

    private static final String FILE = "firmware.txt";

    /** Rows of one file. */
    public static final int MAX_ROWS = 1_000;

    private static final FirmwareTable SIZES_ONLY = builtIn("", null);

    private final List<Firmware> rows;
    private final @Nullable FirmwareTable behind;

    private FirmwareTable(List<Firmware> rows, @Nullable FirmwareTable behind) {
        this.rows = List.copyOf(rows);
        this.behind = behind;
    }

    /** The built-in rows without difficulties: those depend on the algorithm. */
    public static FirmwareTable sizesOnly() {
        return SIZES_ONLY;
    }

    /**
     * The built-in rows.
     *
     * @param floor the operator's own lowest difficulty, which no row goes below; null when he has set none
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
     * The built-in rows behind those of the file that {@value #PROPERTY} names, where it names one.
     *
     * @throws ConfigurationException when the file cannot be understood: with the lines and what to write
     */
    public static FirmwareTable load(String algorithm, @Nullable Difficulty floor) {
        return load(null, algorithm, floor);
    }

    /**
     * As {@link #load(String, Difficulty)}, behind the rows of one more file.
     *
     * @param rows null: no other file
     */
    public static FirmwareTable load(@Nullable Path rows, String algorithm, @Nullable Difficulty floor) {
        String named = System.getProperty(PROPERTY);
        FirmwareTable known = builtIn(algorithm, floor);
        FirmwareTable all = named == null ? known : known.behind(path(named), algorithm, floor);
        return rows == null ? all : all.behind(rows, algorithm, floor);
    }

    /** No shell has replaced {@code ~/} behind an equals sign. */
    private static Path path(String typed) {
        try {
            return typed.startsWith("~/")
                    ? Path.of(System.getProperty("user.home"), typed.substring(2))
                    : Path.of(typed);
        } catch (InvalidPathException e) {
            throw new ConfigurationException(
                    PROPERTY,
                    "is not a path: " + e.getReason(),
                    "Use plain letters, or start with LC_ALL=C.UTF-8 in the environment");
        }
    }

    /** What is wrong with a file of rows, each with its line; none when it can be used. */
    public static List<ConfigProblem> problems(Path file) {
        try {
            SIZES_ONLY.behind(file, "", null);
            return List.of();
        } catch (ConfigurationException e) {
            return e.problems();
        }
    }

    FirmwareTable behind(Path file, String algorithm, @Nullable Difficulty floor) {
        try {
            List<String> lines = SavedText.read(file).lines().toList();
            return new FirmwareTable(new FirmwareReader(file.toString(), algorithm, floor).read(lines), this);
        } catch (IOException e) {
            throw new ConfigurationException(
                    file.toString(),
                    Files.exists(file) ? "cannot be read: " + e : "does not exist",
                    "Name a text file of rows, as `firmware` in the settings or with -D" + PROPERTY + "=FILE");
        }
    }

    /** The row of a client that introduces itself so; {@link Firmware#UNKNOWN} when there is none. */
    public Firmware of(String userAgent) {
        String name = userAgent.toLowerCase(Locale.ROOT);
        Firmware found = null;
        int longest = 0;
        for (Firmware row : rows) {
            int fit = row.fit(name);
            if (fit > longest) {
                found = row;
                longest = fit;
            }
        }
        if (found != null) {
            return found;
        }
        return behind == null ? Firmware.UNKNOWN : behind.of(userAgent);
    }

    /** Every row, in the order in which they are looked at. */
    public List<Firmware> rows() {
        return behind == null
                ? rows
                : Stream.concat(rows.stream(), behind.rows().stream()).toList();
    }

    /** Reads the lines of a firmware table, as people type them: in capitals or not, with spaces or tabs. */
    private static final class FirmwareReader {
        private static final int COLUMNS = 8;
        private static final int MAX_EXTRANONCE2_BYTES = 8;
        private static final String NOTHING = "-";
        private static final String ONLY = "only ";

        /** What web pages and editors put in the place of a space, or of nothing. */
        private static final Pattern UNSEEN = Pattern.compile("[\\h\u200b\ufeff]");

        /** A spreadsheet puts tabs between columns. */
        private static final Pattern TABS = Pattern.compile("\t+");

        private final String file;
        private final String algorithm;
        private final @Nullable Difficulty floor;
        private int line;

        FirmwareReader(String file, String algorithm, @Nullable Difficulty floor) {
            this.file = file;
            this.algorithm = algorithm;
            this.floor = floor;
        }

        /**
         * @throws ConfigurationException with every line that is not understood
         */
        List<Firmware> read(List<String> lines) {
            List<Firmware> rows = new ArrayList<>();
            List<ConfigProblem> problems = new ArrayList<>();
            for (String written : lines) {
                if (problems.size() >= SavedText.MAX_PROBLEMS) {
                    break;
                }
                line++;
                String separated =
                        written.indexOf('|') < 0 ? TABS.matcher(written.strip()).replaceAll("|") : written;
                String text = UNSEEN.matcher(separated).replaceAll(" ").strip();
                if (!text.isEmpty() && !text.startsWith("#")) {
                    try {
                        rows.add(row(text));
                    } catch (ConfigurationException e) {
                        problems.addAll(e.problems());
                    }
                }
            }
            if (rows.size() > MAX_ROWS) {
                throw wrong(rows.size() + " rows", "Keep at most " + MAX_ROWS);
            }
            if (!problems.isEmpty()) {
                throw new ConfigurationException(problems);
            }
            return rows;
        }

        private Firmware row(String text) {
            if (text.length() > SavedText.MAX_LINE_CHARS) {
                throw wrong(
                        "has " + text.length() + " characters",
                        "Use at most " + SavedText.MAX_LINE_CHARS + " per line");
            }
            String[] cells = text.split("\\|", COLUMNS);
            if (cells.length < COLUMNS) {
                throw wrong(
                        "has " + cells.length + " columns of " + COLUMNS,
                        "Write: user agent | coinbase | lowest | first | version rolling | extranonce2 | reconnects |"
                                + " source");
            }
            for (int i = 0; i < COLUMNS; i++) {
                cells[i] = cells[i].strip();
            }
            String userAgent = cells[0].toLowerCase(Locale.ROOT);
            if (userAgent.isEmpty() || userAgent.equals("*")) {
                throw wrong("names no user agent", "Write how its name begins, as `nerdminer`");
            }
            Difficulty lowest = difficulty(cells[2]);
            boolean only = cells[5].regionMatches(true, 0, ONLY, 0, ONLY.length());
            String extranonce2 = only ? cells[5].substring(ONLY.length()).strip() : cells[5];
            return new Firmware(
                    userAgent,
                    ClientClass.ofBytes(number(cells[1], "coinbase", smallestCoinbase(), Integer.MAX_VALUE)),
                    lowest == null || floor == null ? lowest : lowest.max(floor),
                    difficulty(cells[3]),
                    rolling(cells[4]),
                    number(extranonce2, "extranonce2", 1, MAX_EXTRANONCE2_BYTES),
                    reconnects(cells[6]),
                    cells[7],
                    !only);
        }

        private static int smallestCoinbase() {
            return ClientClass.all().get(0).maxCoinbaseBytes();
        }

        private int number(String text, String column, int least, int most) {
            try {
                int number = Integer.parseInt(text);
                if (number >= least && number <= most) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // told below, like a number out of range
            }
            String range = most == Integer.MAX_VALUE ? least + " or more" : least + " to " + most;
            throw wrong(column + " is '" + text + "'", "Write a number of bytes, " + range);
        }

        /** That of this pool's algorithm, null when the cell has none. */
        private @Nullable Difficulty difficulty(String cell) {
            Difficulty found = null;
            if (!cell.equals(NOTHING)) {
                for (String each : cell.split(",", -1)) {
                    int colon = each.indexOf(':');
                    Difficulty value =
                            colon < 1 ? null : value(each.substring(colon + 1).strip());
                    if (value == null) {
                        throw wrong(
                                "difficulty is '" + cell + "'", "Write ALGORITHM:DIFFICULTY, as sha256d:1024, or -");
                    }
                    found = each.substring(0, colon).strip().equalsIgnoreCase(algorithm) ? value : found;
                }
            }
            return found;
        }

        private static @Nullable Difficulty value(String text) {
            try {
                return text.length() > 24 ? null : Difficulty.of(text);
            } catch (IllegalArgumentException e) {
                return null;
            }
        }

        private Rolling rolling(String text) {
            for (Rolling known : Rolling.values()) {
                if (known.name().equalsIgnoreCase(text)) {
                    return known;
                }
            }
            throw wrong("version rolling is '" + text + "'", "Write no, asks, unasked or needs");
        }

        private boolean reconnects(String text) {
            if (text.equalsIgnoreCase("asked") || text.equalsIgnoreCase("ended")) {
                return text.equalsIgnoreCase("asked");
            }
            throw wrong("reconnects is '" + text + "'", "Write asked or ended");
        }

        private ConfigurationException wrong(String problem, String remedy) {
            return new ConfigurationException(file + " line " + line, problem, remedy);
        }
    }
}
