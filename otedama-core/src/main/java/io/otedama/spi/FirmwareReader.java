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
    private static final String EMPTY_CELL = "-";
    private static final String ONLY_PREFIX = "only ";

    /** Matches the non-standard spaces and invisible characters that web pages and editors insert. */
    private static final Pattern INVISIBLE_CHARS = Pattern.compile("[\\h\u200b\ufeff]");

    /** Matches the tabs that a spreadsheet puts between columns. */
    private static final Pattern TABS = Pattern.compile("\t+");

    private final String file;
    private final String algorithm;
    private final @Nullable Difficulty floor;
    private int lineNumber;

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
        for (String rawLine : lines) {
            if (problems.size() >= SavedText.MAX_PROBLEMS) {
                break;
            }
            lineNumber++;
            String separated =
                    rawLine.indexOf('|') < 0 ? TABS.matcher(rawLine.strip()).replaceAll("|") : rawLine;
            String text = INVISIBLE_CHARS.matcher(separated).replaceAll(" ").strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                try {
                    rows.add(parseRow(text));
                } catch (ConfigurationException e) {
                    problems.addAll(e.problems());
                }
            }
        }
        if (rows.size() > FirmwareTable.MAX_ROWS) {
            throw lineError(rows.size() + " rows", "Keep at most " + FirmwareTable.MAX_ROWS);
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        return rows;
    }

    private Firmware parseRow(String text) {
        if (text.length() > SavedText.MAX_LINE_CHARS) {
            throw lineError(
                    "has " + text.length() + " characters", "Use at most " + SavedText.MAX_LINE_CHARS + " per line");
        }
        String[] cells = text.split("\\|", COLUMNS);
        if (cells.length < COLUMNS) {
            throw lineError(
                    "has " + cells.length + " columns of " + COLUMNS,
                    "Write: user agent | coinbase | lowest | first | version rolling | extranonce2 | reconnects |"
                            + " source");
        }
        for (int i = 0; i < COLUMNS; i++) {
            cells[i] = cells[i].strip();
        }
        String userAgent = cells[0].toLowerCase(Locale.ROOT);
        String pattern = Firmware.patternOf(userAgent);
        if (pattern.isEmpty() || pattern.equals("*")) {
            throw lineError("names no user agent", "Write the start of the user agent, such as `nerdminer`");
        }
        Difficulty lowest = parseDifficultyCell(cells[2]);
        boolean fixedSize = cells[5].regionMatches(true, 0, ONLY_PREFIX, 0, ONLY_PREFIX.length());
        String extranonce2 =
                fixedSize ? cells[5].substring(ONLY_PREFIX.length()).strip() : cells[5];
        return new Firmware(
                userAgent,
                ClientClass.ofBytes(parseNumber(cells[1], "coinbase", smallestCoinbase(), Integer.MAX_VALUE)),
                lowest == null || floor == null ? lowest : lowest.max(floor),
                parseDifficultyCell(cells[3]),
                parseRolling(cells[4]),
                parseNumber(extranonce2, "extranonce2", 1, MAX_EXTRANONCE2_BYTES),
                parseReconnects(cells[6]),
                cells[7],
                !fixedSize);
    }

    private static int smallestCoinbase() {
        return ClientClass.all().get(0).maxCoinbaseBytes();
    }

    private int parseNumber(String text, String column, int min, int max) {
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is out of range.
        }
        String range = max == Integer.MAX_VALUE ? min + " or more" : min + " to " + max;
        throw lineError(column + " is '" + text + "'", "Write a number of bytes, " + range);
    }

    /** Returns the cell's difficulty for this pool's algorithm, or null if it has none. */
    private @Nullable Difficulty parseDifficultyCell(String cell) {
        Difficulty found = null;
        if (!cell.equals(EMPTY_CELL)) {
            for (String entry : cell.split(",", -1)) {
                int colon = entry.indexOf(':');
                Difficulty value = colon < 1
                        ? null
                        : parseDifficulty(entry.substring(colon + 1).strip());
                if (value == null) {
                    throw lineError(
                            "difficulty is '" + cell + "'", "Write ALGORITHM:DIFFICULTY, such as sha256d:1024, or -");
                }
                found = entry.substring(0, colon).strip().equalsIgnoreCase(algorithm) ? value : found;
            }
        }
        return found;
    }

    private static @Nullable Difficulty parseDifficulty(String text) {
        try {
            return text.length() > 24 ? null : Difficulty.of(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private Rolling parseRolling(String text) {
        for (Rolling candidate : Rolling.values()) {
            if (candidate.name().equalsIgnoreCase(text)) {
                return candidate;
            }
        }
        throw lineError("version rolling is '" + text + "'", "Write no, asks, unasked or needs");
    }

    private boolean parseReconnects(String text) {
        if (text.equalsIgnoreCase("asked") || text.equalsIgnoreCase("ended")) {
            return text.equalsIgnoreCase("asked");
        }
        throw lineError("reconnects is '" + text + "'", "Write asked or ended");
    }

    private ConfigurationException lineError(String problem, String remedy) {
        return new ConfigurationException(file + " line " + lineNumber, problem, remedy);
    }
}
