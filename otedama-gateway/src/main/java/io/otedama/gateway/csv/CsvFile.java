package io.otedama.gateway.csv;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.MemoryShortage;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.MemoryBudget;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A CSV file with a heading row, as a spreadsheet saves it: in UTF-8, UTF-16 or Windows-1252, separated by commas, semicolons or
 * tabs, with any line ending. Empty rows and lines that begin with {@code #} are skipped. Every error is a {@link
 * ConfigurationException} that names the file and the line.
 */
public final class CsvFile {
    /** The size of the largest file. */
    public static final int MAX_BYTES = 16 * BoundedFile.MIB;

    private static final Pattern HEADING = Pattern.compile("([^(\\[]*)(?:[(\\[](.*)[)\\]])?", Pattern.DOTALL);

    private final String file;
    private final char separator;
    private final Row headings;
    private final List<Row> rows;
    private final List<Long> commentLines;

    /** @param line counted from 1 */
    public record Row(long line, List<String> cells) {
        /** Returns an empty text for a cell beyond the end of the row. */
        public String cell(Column column) {
            return column.index() < cells.size() ? cells.get(column.index()) : "";
        }
    }

    /** @param unit what the heading has in brackets, as in {@code hashrate (TH/s)}; empty if nothing */
    public record Column(int index, String name, String unit) {}

    private CsvFile(String file, char separator, List<Row> allRows, List<Long> commentLines) {
        this.commentLines = commentLines;
        this.file = file;
        this.separator = separator;
        this.headings = allRows.get(0);
        this.rows = allRows.subList(1, allRows.size());
    }

    /**
     * Reads a command's input, which shares the heap with no pool.
     *
     * @param maxRows besides the heading
     */
    public static CsvFile read(Path file, int maxRows) {
        return read(file, MAX_BYTES, maxRows, "Combine some of them");
    }

    /** Like {@link #read(Path, int)}, for a file that may be larger than an upload. */
    static CsvFile read(Path file, int maxBytes, int maxRows, String sizeRemedy) {
        return read(file.toString(), content(file, maxBytes), maxRows, sizeRemedy, MemoryBudget.SPARE_BYTES);
    }

    /**
     * Reads a file that is already in memory.
     *
     * @param file what error messages call it
     * @param sizeRemedy what to do about more than {@code maxRows} rows
     */
    public static CsvFile read(String file, byte[] content, int maxRows, String sizeRemedy) {
        return read(file, content, maxRows, sizeRemedy, MemoryBudget.SPARE_BYTES / 4);
    }

    private static CsvFile read(String file, byte[] content, int maxRows, String sizeRemedy, long maxHeapBytes) {
        List<Row> rows = new ArrayList<>();
        CsvRows collector = new CsvRows(maxHeapBytes);
        char separator;
        try {
            CsvText text = new CsvText(content);
            if (text.isBinary()) {
                throw problem(file, "is not a text file", "Save the sheet as CSV");
            }
            separator = text.separator();
            Iterator<Row> records = CsvReader.builder()
                    .fieldSeparator(separator)
                    .commentStrategy(CommentStrategy.READ)
                    .allowExtraFields(true)
                    .allowMissingFields(true)
                    .trimWhitespacesAroundQuotes(true)
                    .maxBufferSize(CsvText.BUFFER_CHARS)
                    .build(collector, text.reader())
                    .iterator();
            while (records.hasNext() && rows.size() <= maxRows + 1) {
                Row row = records.next();
                if (collector.isTooWide()) {
                    throw problem(
                            file,
                            "line " + row.line() + " has a value beyond column " + CsvRows.MAX_COLUMNS,
                            "Delete those columns");
                }
                if (collector.isTooLarge()) {
                    throw problem(
                            file,
                            "is too large for the heap from line " + row.line() + " on",
                            "Use a smaller file. " + MemoryShortage.advice());
                }
                if (!row.cells().isEmpty()) {
                    rows.add(row);
                }
            }
        } catch (CsvParseException | IOException e) {
            String place = rows.isEmpty()
                    ? ""
                    : " after line " + rows.get(rows.size() - 1).line();
            throw problem(file, "is not a CSV file" + place, "Check its quotes, or save it again as CSV");
        }
        if (rows.size() < 2) {
            throw problem(file, "has no rows below its heading", "Check that this is the right file");
        }
        if (rows.size() > maxRows + 1) {
            throw problem(file, "has more than " + maxRows + " rows", sizeRemedy);
        }
        return new CsvFile(file, separator, rows, collector.commentLines());
    }

    /** Returns the bytes of a file of at most {@link #MAX_BYTES}. */
    public static byte[] content(Path file) {
        return content(file, MAX_BYTES);
    }

    private static byte[] content(Path file, int maxBytes) {
        try {
            return BoundedFile.read(file, maxBytes);
        } catch (BoundedFile.TooLargeException e) {
            throw problem(file.toString(), e.problem(), "Check that this is the right file");
        } catch (IOException e) {
            throw problem(file.toString(), Files.exists(file) ? "cannot be read" : "does not exist", "Name a CSV file");
        }
    }

    /** Returns the columns that have a heading. Their names are in lower case. */
    public List<Column> columns() {
        return IntStream.range(0, headings.cells().size())
                .filter(index -> !headings.cells().get(index).isEmpty())
                .mapToObj(index -> {
                    String heading = headings.cells().get(index);
                    Matcher parts = HEADING.matcher(heading);
                    boolean hasUnit = parts.matches() && parts.group(2) != null;
                    return new Column(
                            index,
                            (hasUnit ? parts.group(1) : heading).strip().toLowerCase(Locale.ROOT),
                            hasUnit ? parts.group(2).strip() : "");
                })
                .toList();
    }

    /** Returns the column that has one of these names. */
    public Optional<Column> column(String... names) {
        List<Column> found = columns().stream()
                .filter(column -> List.of(names).contains(column.name()))
                .toList();
        if (found.size() > 1) {
            throw headingProblem("has more than one column " + names[0], "Remove or rename the others");
        }
        return found.stream().findFirst();
    }

    public ConfigurationException headingProblem(String problem, String remedy) {
        return problem(file, "line " + headings.line() + " " + problem, remedy);
    }

    /** Returns whether the numbers in these columns have a decimal comma, as they do where semicolons separate cells. */
    public boolean usesDecimalComma(List<Column> columns) {
        return separator == ';'
                || rows.stream()
                        .flatMap(row -> columns.stream().map(row::cell))
                        .anyMatch(WrittenValue::hasDecimalComma);
    }

    boolean hasRow(Predicate<Row> test) {
        return rows.stream().anyMatch(test);
    }

    /** Converts every row, or reports those that the parser rejects. */
    public <T> List<T> map(Function<Row, T> parser) {
        List<T> values = new ArrayList<>();
        List<ConfigProblem> problems = new ArrayList<>();
        for (Iterator<Row> each = rows.iterator(); each.hasNext() && problems.size() < SavedText.MAX_PROBLEMS; ) {
            Row row = each.next();
            try {
                requireHeadings(row);
                values.add(parser.apply(row));
            } catch (ConfigurationException e) {
                e.problems().forEach(found -> problems.add(located(row.line(), found)));
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        return values;
    }

    /** Returns a problem with its place in this file. The problem's key is the heading of its column, or empty. */
    ConfigProblem located(long line, ConfigProblem found) {
        String column = found.key().isEmpty() ? "" : ", column " + found.key();
        return new ConfigProblem("", file + " line " + line + column + ": " + found.problem(), found.remedy());
    }

    /** Rejects comments below the heading, for a file in which a skipped row would be a silent loss. */
    public void requireNoComments(String remedy) {
        if (!commentLines.isEmpty()) {
            throw new ConfigurationException(commentLines.stream()
                    .map(line -> located(line, new ConfigProblem("", "begins with #", remedy)))
                    .toList());
        }
    }

    /** Returns a column's heading as the file spells it, safe to print. */
    String heading(Column column) {
        return RepeatLog.clean(headings.cell(column));
    }

    /** An unquoted decimal comma splits a number in two, and would otherwise lose its decimals without a sign. */
    private void requireHeadings(Row row) {
        for (int index = 0; index < row.cells().size(); index++) {
            String cell = row.cells().get(index);
            boolean hasHeading = index < headings.cells().size()
                    && !headings.cells().get(index).isEmpty();
            if (!hasHeading && !cell.isEmpty() && index > 0) {
                throw WrittenValue.invalid(
                        cell, "is in a column without a heading", "Use a decimal point in numbers, or add the heading");
            }
        }
    }

    private static ConfigurationException problem(String file, String problem, String remedy) {
        return new ConfigurationException("", file + " " + problem, remedy);
    }
}
