package io.otedama.spi;

import io.otedama.chain.Difficulty;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.spi.Firmware.Rolling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the lines of a firmware table. It ignores letter case and accepts tabs as column separators. Not
 * thread-safe.
 */
final class FirmwareReader {
    private static final int COLUMNS = 8;
    private static final int MAX_EXTRANONCE2_BYTES = 8;
    private static final String NOTHING = "-";
    private static final String ONLY = "only ";

    /** Matches the non-standard spaces and invisible characters that web pages and editors insert. */
    private static final Pattern UNSEEN = Pattern.compile("[\\h\u200b\ufeff]");

    /** Matches the tabs that a spreadsheet puts between columns. */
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
     * Parses the lines into firmware rows.
     *
     * @throws ConfigurationException listing every invalid line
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
        if (rows.size() > FirmwareTable.MAX_ROWS) {
            throw wrong(rows.size() + " rows", "Keep at most " + FirmwareTable.MAX_ROWS);
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        return rows;
    }

    private Firmware row(String text) {
        if (text.length() > SavedText.MAX_LINE_CHARS) {
            throw wrong(
                    "has " + text.length() + " characters", "Use at most " + SavedText.MAX_LINE_CHARS + " per line");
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
            throw wrong("names no user agent", "Write the start of the user agent, such as `nerdminer`");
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
            // Reported below, like a number that is out of range.
        }
        String range = most == Integer.MAX_VALUE ? least + " or more" : least + " to " + most;
        throw wrong(column + " is '" + text + "'", "Write a number of bytes, " + range);
    }

    /** Returns the cell's difficulty for this pool's algorithm, or null if it has none. */
    private @Nullable Difficulty difficulty(String cell) {
        Difficulty found = null;
        if (!cell.equals(NOTHING)) {
            for (String each : cell.split(",", -1)) {
                int colon = each.indexOf(':');
                Difficulty value =
                        colon < 1 ? null : value(each.substring(colon + 1).strip());
                if (value == null) {
                    throw wrong(
                            "difficulty is '" + cell + "'", "Write ALGORITHM:DIFFICULTY, such as sha256d:1024, or -");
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
