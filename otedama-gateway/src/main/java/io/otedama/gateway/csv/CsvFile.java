package io.otedama.gateway.csv;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.otedama.activity.Details;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.MemoryShortage;
import io.otedama.error.NearestKey;
import io.otedama.gateway.csv.RowKinds.Kind;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.SpareHeap;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A CSV file with a heading row, as a spreadsheet saves it: in UTF-8, UTF-16, Windows-1252 or GBK, separated by commas, semicolons or
 * tabs, with any line ending. Empty rows, comments, titles, totals and footers are {@linkplain #skipped skipped}. Every error is a {@link
 * ConfigurationException} that names the file and the line.
 */
public final class CsvFile {
    /** The size of the largest file. */
    public static final int MAX_BYTES = 16 * BoundedFile.MIB;

    private static final Pattern HEADING = Pattern.compile("([^(\\[]*)(?:[(\\[](.*)[)\\]])?", Pattern.DOTALL);

    private static final Pattern UNBRACKETED_UNIT = Pattern.compile("(.{1,40}?)(?:\\h+in)?(?:\\h+|(?=%))(\\S{1,10})");

    private static final Pattern SPLIT_QUANTITY = Pattern.compile("[-+]?\\d++,\\d++\\h?\\S{0,5}");

    /** Titles, totals and footers do not count towards a table's limit, up to this number. */
    private static final int SPARE_ROWS = 1_000;

    private final String file;
    private final char separator;
    private final Row headings;
    private final CsvRows comments;
    private final List<Row> titles;
    private final List<Row> body;
    private final Optional<UnitRow> units;
    private final List<Column> columns;
    private final List<Column> read;
    private final Optional<Column> key;
    private final List<Kind> kinds = new ArrayList<>();
    private final Map<Integer, String> ignoredColumns = new TreeMap<>();
    private Predicate<Row> isCertain = row -> true;

    /** @param line counted from 1 */
    public record Row(long line, List<String> cells) {
        /** Returns an empty text for a cell beyond the end of the row. */
        public String cell(Column column) {
            return column.index() < cells.size() ? cells.get(column.index()) : "";
        }

        List<Column> asColumns() {
            return IntStream.range(0, cells.size())
                    .filter(index -> !cells.get(index).isEmpty())
                    .mapToObj(index -> {
                        String heading = cells.get(index).replace('\uff08', '(').replace('\uff09', ')');
                        Matcher parts = HEADING.matcher(heading);
                        boolean hasUnit = parts.matches() && parts.group(2) != null;
                        return new Column(
                                index,
                                (hasUnit ? parts.group(1) : heading).strip().toLowerCase(Locale.ROOT),
                                hasUnit ? WrittenValue.asTicker(parts.group(2).strip()) : "");
                    })
                    .toList();
        }
    }

    /** @param unit what the heading has in brackets, as in {@code hashrate (TH/s)}; empty if nothing */
    public record Column(int index, String name, String unit) {}

    private CsvFile(String file, HeadingRow place, List<Row> allRows, CsvRows comments, TableLayout layout) {
        this.file = file;
        this.separator = place.separator();
        this.comments = comments;
        this.titles =
                allRows.stream().takeWhile(row -> row.line() < place.line()).toList();
        if (allRows.size() < titles.size() + 2) {
            throw problem(file, "has no rows below its heading", "Check that this is the right file");
        }
        this.headings = allRows.get(titles.size());
        List<Row> below = allRows.subList(titles.size() + 1, allRows.size());
        List<Column> named = headings.asColumns().stream()
                .map(column -> withUnbracketedUnit(column, layout))
                .toList();
        this.units = UnitRow.of(below.get(0), named, layout).filter(row -> below.size() > 1);
        this.body = units.isPresent() ? below.subList(1, below.size()) : below;
        this.columns = named.stream().map(column -> withUnit(column, layout)).toList();
        this.read = columns.stream()
                .filter(column -> layout.isRead().test(column.name()))
                .toList();
        this.key = read.stream()
                .filter(column -> layout.isKey().test(column.name()))
                .findFirst();
    }

    /** Splits a heading such as {@code Fee %}, unless the table does not read that column anyway. */
    private static Column withUnbracketedUnit(Column column, TableLayout layout) {
        Matcher parts = UNBRACKETED_UNIT.matcher(column.name());
        boolean hasUnit = column.unit().isEmpty()
                && parts.matches()
                && layout.isRead().test(parts.group(1))
                && (parts.group(2).equals("%") || WrittenValue.isCurrency(parts.group(2)));
        return hasUnit ? new Column(column.index(), parts.group(1), WrittenValue.asTicker(parts.group(2))) : column;
    }

    private Column withUnit(Column column, TableLayout layout) {
        String unit = units.map(row -> row.under(column)).orElse("");
        if (column.unit().isEmpty()) {
            return new Column(column.index(), column.name(), unit);
        }
        if (!unit.isEmpty()
                && !unit.equalsIgnoreCase(column.unit())
                && layout.isRead().test(column.name())) {
            reject(
                    units.stream().map(row -> row.row().line()),
                    "has the unit " + CellText.quoted(unit) + " below the heading " + heading(column),
                    "Delete the wrong one of the two units");
        }
        return column;
    }

    private void findData(TableLayout layout) {
        if (key.isEmpty()) { // The table's reader reports that, with its own remedy.
            kinds.addAll(Collections.nCopies(body.size(), Kind.DATA));
            return;
        }
        isCertain = layout.certainRows().apply(this);
        RowKinds rule = new RowKinds(headings, key.get(), read, layout.hasNames(), isCertain);
        reject(
                titles.stream().filter(rule::isMisplaced).map(Row::line),
                "looks like data, but is above the heading in line " + headings.line(),
                "Move it below the heading, or delete it. In a title, end the label with a colon");
        kinds.addAll(rule.of(body));
        reject(
                rows(Kind.NAME_OR_TEXT::equals).map(Row::line),
                "has a single word, which could be a name or a caption",
                "Fill another cell of the row, or end a caption with a colon");
    }

    private Stream<Row> rows(Predicate<Kind> isWanted) {
        return IntStream.range(0, body.size())
                .filter(i -> isWanted.test(kinds.get(i)))
                .mapToObj(body::get);
    }

    private Stream<Row> data() {
        return rows(Kind.DATA::equals);
    }

    /**
     * Reads a command's input, which shares the heap with no pool.
     *
     * @param maxRows besides the heading
     */
    public static CsvFile read(Path file, TableLayout layout, int maxRows) {
        return read(file, layout, MAX_BYTES, maxRows, "Combine some of them");
    }

    /** Like {@link #read(Path, TableLayout, int)}, for a file that may be larger than an upload. */
    static CsvFile read(Path file, TableLayout layout, int maxBytes, int maxRows, String sizeRemedy) {
        return read(file.toString(), content(file, maxBytes), layout, maxRows, sizeRemedy, SpareHeap.BYTES);
    }

    /**
     * Reads a file that is already in memory.
     *
     * @param file what error messages call it
     * @param sizeRemedy what to do about more than {@code maxRows} rows
     */
    public static CsvFile read(String file, byte[] content, TableLayout layout, int maxRows, String sizeRemedy) {
        return read(file, content, layout, maxRows, sizeRemedy, SpareHeap.BYTES / 4);
    }

    private static CsvFile read(
            String file, byte[] content, TableLayout layout, int maxRows, String sizeRemedy, long maxHeapBytes) {
        List<Row> rows = new ArrayList<>();
        CsvRows collector;
        HeadingRow heading;
        try {
            CsvText text = new CsvText(content);
            if (text.isBinary()) {
                throw problem(file, "is not a text file", "Save the sheet as CSV");
            }
            heading = findHeading(text, layout, maxHeapBytes);
            collector = new CsvRows(maxHeapBytes, heading.line(), heading.separator());
            Iterator<Row> records =
                    parser(heading.separator()).build(collector, text.reader()).iterator();
            while (records.hasNext() && rows.size() <= maxRows + SPARE_ROWS) {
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
        CsvFile csv = new CsvFile(file, heading, rows, collector, layout);
        csv.findData(layout);
        long count = csv.data().count();
        if (count > maxRows || rows.size() > maxRows + SPARE_ROWS) {
            throw problem(file, "has more than " + maxRows + " rows", sizeRemedy);
        }
        if (count == 0) {
            throw problem(
                    file,
                    "has no data from line " + csv.body.get(0).line() + " on, only text or totals",
                    "Check that this is the right file, and its quotes");
        }
        return csv;
    }

    @SuppressWarnings("removal") // FastCSV 4.0, the oldest supported version, lacks the replacements.
    private static CsvReader.CsvReaderBuilder parser(char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .commentStrategy(CommentStrategy.READ)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .trimWhitespacesAroundQuotes(true)
                .maxBufferSize(CsvText.BUFFER_CHARS);
    }

    @SuppressWarnings("removal") // FastCSV 4.0, the oldest supported version, lacks the replacements.
    private static HeadingRow findHeading(CsvText text, TableLayout layout, long maxHeapBytes) {
        List<HeadingRow> candidates = new ArrayList<>();
        List<HeadingRow> comments = new ArrayList<>();
        for (char separator : List.of('\t', ';', ',')) {
            // The wrong separator leaves characters after closing quotes, and may make one cell of the whole text.
            parser(separator)
                    .trimWhitespacesAroundQuotes(false)
                    .allowExtraCharsAfterClosingQuote(true)
                    .maxBufferSize(4 * CsvText.BUFFER_CHARS)
                    .build(
                            new CsvRows(maxHeapBytes, 0, separator),
                            text.beginning().replaceAll(" {1,64}\"", "\""))
                    .stream()
                    .filter(row -> !row.cells().isEmpty())
                    .filter(row -> !isComment(row)
                            || HeadingRow.of(row, separator, layout).hasKey())
                    .limit(HeadingRow.MAX_TITLE_LINES + 1L)
                    .forEach(
                            row -> (isComment(row) ? comments : candidates).add(HeadingRow.of(row, separator, layout)));
        }
        HeadingRow heading = HeadingRow.choose(candidates);
        return heading.hasKey() || comments.isEmpty() ? heading : HeadingRow.choose(comments);
    }

    private static boolean isComment(Row row) {
        return row.cells().get(0).equals(CsvRows.NUMBER_SIGN);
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
        return columns;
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
                || data().flatMap(row -> columns.stream().map(row::cell)).anyMatch(WrittenValue::hasDecimalComma);
    }

    /** Returns whether some numbers in these columns assume a decimal point, and others a decimal comma. */
    boolean mixesDecimalMarks(List<Column> columns) {
        return data().flatMap(row -> columns.stream()
                                .flatMap(column -> WrittenValue.decimalMark(row.cell(column), column.unit()).stream()))
                        .distinct()
                        .count()
                > 1;
    }

    boolean hasRow(Predicate<Row> test) {
        return data().anyMatch(test);
    }

    /** Returns whether a column that is not read may be a misspelling of one of these, or hold values that were meant for one. */
    public boolean mayBeMeantAs(Column column, List<String> knownHeadings) {
        return hasSplitDecimals(column, read, SPLIT_QUANTITY)
                || (!CellText.isRemarksHeading(column.name())
                        && (NearestKey.of(column.name(), knownHeadings).isPresent()
                                || hasRow(row -> CellText.isValue(row.cell(column)))));
    }

    /** Returns whether a column holds decimals that an unquoted comma has split off one of these columns. */
    boolean hasSplitDecimals(Column column, List<Column> numbers, Pattern whole) {
        return separator == ','
                && numbers.stream()
                        .filter(before -> before.index() == column.index() - 1)
                        .anyMatch(before -> hasRow(row -> whole.matcher(row.cell(before) + "," + row.cell(column))
                                .matches()));
    }

    /** Lists a column among what was {@link #skipped}. */
    public void ignore(Column column) {
        ignoredColumns.put(column.index(), heading(column));
    }

    /** Describes the columns and lines that {@link #map} has left out, in sentences without a full stop. */
    public List<String> skipped() {
        List<String> notes = new ArrayList<>();
        units.ifPresent(row -> notes.add("Line " + row.row().line() + " is read as the units of the columns"));
        if (!ignoredColumns.isEmpty()) {
            notes.add("These columns are ignored: " + Details.list(ignoredColumns.values(), name -> name));
        }
        List<Row> lines =
                Stream.concat(titles.stream(), rows(kind -> kind != Kind.DATA)).toList();
        if (!lines.isEmpty()) {
            notes.add("These titles, totals and footers are skipped: "
                    + Details.list(
                            lines,
                            row -> "line " + row.line() + " "
                                    + CellText.quoted(String.join(" ", row.cells())
                                            .strip()
                                            .replaceAll("\\s+", " "))));
        }
        if (comments.remarks() > 0) {
            notes.add("These comments are skipped: "
                    + Details.list(
                            comments.remarkLines().stream()
                                    .map(line -> "line " + line)
                                    .toList(),
                            comments.remarks()));
        }
        return notes;
    }

    /**
     * Rejects a total or subtotal that disagrees with its rows. Call it after {@link #map}, whose errors are more precise.
     *
     * @param amounts the columns whose sum has a meaning
     * @param parser reads their cells
     */
    public void requireTotals(List<Column> amounts, Function<String, BigDecimal> parser) {
        if (kinds.contains(Kind.TOTAL)) {
            new TotalRows(this, key.orElseThrow(), body, kinds).verify(amounts, parser, read);
        }
        int last = kinds.lastIndexOf(Kind.DATA);
        if (last > kinds.lastIndexOf(Kind.TOTAL)
                && !isCertain.test(body.get(last))
                && new TotalRows(this, key.orElseThrow(), body, kinds).isBareSum(last, amounts, parser, read)) {
            reject(
                    Stream.of(body.get(last).line()),
                    "has only the sum of the rows above, and could be a name or a total",
                    "Call a total Total, or write a name in lower case");
        }
    }

    /** Converts every row, or reports those that the parser rejects. */
    public <T> List<T> map(Function<Row, T> parser) {
        List<T> values = new ArrayList<>();
        List<ConfigProblem> problems = new ArrayList<>();
        for (Iterator<Row> each = data().iterator(); each.hasNext() && problems.size() < SavedText.MAX_PROBLEMS; ) {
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

    /** Rejects the lines that begin with {@code #} but may be data, which would be a silent loss. */
    public void requireNoComments(String remedy) {
        reject(comments.commentLines().stream(), "begins with #", remedy);
    }

    private void reject(Stream<Long> lines, String problem, String remedy) {
        List<ConfigProblem> problems = lines.limit(SavedText.MAX_PROBLEMS)
                .map(line -> located(line, new ConfigProblem("", problem, remedy)))
                .toList();
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }

    /** Returns a column's heading as the file spells it, safe to print. */
    String heading(Column column) {
        return CellText.printable(headings.cell(column));
    }

    /**
     * Allows only remarks beside the table. An unquoted comma splits a number in two, which would lose its decimals without a sign,
     * or moves a part of a text into the key's column.
     */
    private void requireHeadings(Row row) {
        boolean mayBeShifted =
                separator == ',' && key.filter(column -> column.index() > 0).isPresent();
        for (int index = 0; index < row.cells().size(); index++) {
            String cell = row.cells().get(index);
            boolean hasHeading = index < headings.cells().size()
                    && !headings.cells().get(index).isEmpty();
            if (!hasHeading && !cell.isEmpty() && index > 0) {
                if (mayBeShifted || CellText.isValue(cell)) {
                    throw WrittenValue.invalid(
                            cell,
                            "is in a column without a heading",
                            "Use a decimal point in numbers, or add the heading");
                }
                ignoredColumns.putIfAbsent(index, "column " + (index + 1) + " (no heading)");
            }
        }
    }

    private static ConfigurationException problem(String file, String problem, String remedy) {
        return new ConfigurationException("", file + " " + problem, remedy);
    }
}
