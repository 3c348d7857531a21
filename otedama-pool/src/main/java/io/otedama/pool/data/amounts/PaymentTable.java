package io.otedama.pool.data.amounts;

import static io.otedama.pool.data.amounts.TableCells.BLANKS;
import static io.otedama.pool.data.amounts.TableCells.COMMA;
import static io.otedama.pool.data.amounts.TableCells.SEPARATORS;
import static io.otedama.pool.data.amounts.TableCells.filled;
import static io.otedama.pool.data.amounts.TableCells.split;

import io.otedama.gateway.csv.CellText;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the miner and the amount in each row of a payment list, from the cell contents and the column headers. A line is
 * skipped only if it cannot be a payment to any name. One that is damaged or ambiguous is reported, never guessed. Not
 * thread-safe.
 */
final class PaymentTable {
    /** The separators that, unlike a space, do not occur between the words of a title. */
    private static final String DELIMITERS = "\t;|,=";

    /** How many lines a title may have. */
    private static final int MAX_TITLE_LINES = 50;

    /** Matches an address: at least 25 alphanumeric characters, but not a transaction ID. */
    private static final Pattern ADDRESS = Pattern.compile("(?<!\\p{Alnum})(?!\\p{XDigit}{64})\\p{Alnum}{25,}");

    private static final Pattern NAME = Pattern.compile("[^\\s=,;|]*[^\\s=,;|:]");
    private static final Pattern LETTER_OR_DIGIT = Pattern.compile("[\\p{L}\\d]");
    private static final Pattern WORD = Pattern.compile("\\(?\\p{L}[\\p{L}.:!')-]*|[-\u2013\u2014]");
    private static final Pattern DATE = Pattern.compile("\\d{1,4}[-/.]\\d{1,2}[-/.]\\d{1,4}([ T][\\d:.+Z-]+)?");
    private static final Pattern YEAR = Pattern.compile("20\\d\\d");
    private static final Pattern INTEGER = Pattern.compile("\\d+");
    private static final Pattern ONE_NUMBER = Pattern.compile("[^.,]*\\d,(\\d+|\\d{3}\\.\\d+)[^\\d.,-]*");
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt):?");
    private static final Pattern ACCOUNT_NAME = Pattern.compile("[a-z0-9_-]+");

    /** Matches the numbers of a footer that cannot be amounts. */
    private static final Pattern PAGE_OR_TIME = Pattern.compile(
            "(?i)\\bpage \\d+ ?(of|/) ?\\d+|\\b\\d\\d?:\\d\\d(:\\d\\d)?|\\b\\d\\d?\\.? \\p{L}{3,9} 20\\d\\d\\b");

    private static final Pattern MULTIPLE_PAYEES =
            Pattern.compile("([^\\s=,;]+=[\\d.]+\\s++){1,1000}+[^\\s=,;]+=[\\d.]+");

    /** Matches Excel's declaration of the separator, and a Markdown code fence. */
    private static final Pattern MARKUP = Pattern.compile("sep=[,;|]?|```\\w*");

    /** Matches what a spreadsheet shows in place of a value. Most of these look like the start of a comment. */
    private static final Pattern MISSING_VALUE = Pattern.compile("#[A-Z][A-Z/0]*[!?]|#N/A|(?i:\\bn/a\\b)");

    /** Matches the end of a {@code payout plan} line for an account that is not to be paid. */
    private static final Pattern EXCLUDED_BY_PLAN = Pattern.compile(
            Stream.concat(Arrays.stream(Reason.values()).map(PlanStates::of), Stream.of(PlanStates.TRANSFERRED))
                    .collect(Collectors.joining("|", "\\d[\\s,;\"]+(", ")[\\s,;\"]*$")));

    private final WrittenAmounts amounts;
    private final List<Line> lines = new ArrayList<>();
    private final List<Integer> titleLines = new ArrayList<>();
    private TableHeader header = TableHeader.NONE;

    /** The line of the first header; 0 if the list begins without one. */
    private int firstHeaderLine;

    private boolean hasDelimiters;

    PaymentTable(WrittenAmounts amounts) {
        this.amounts = amounts;
    }

    /** The parsed content of one line; lines are counted from 1. */
    sealed interface Line {}

    /**
     * A row with an amount.
     *
     * @param miner null for the row that holds the total
     * @param isLabelled whether it says that it is a total. A bare amount is no subtotal, because it may have lost its miner
     */
    record Row(int line, @Nullable String miner, String number, boolean isLabelled) implements Line {}

    record InvalidLine(int line, String problem, String remedy) implements Line {}

    /** Parses the rows, skipping titles, column headers, comments and the accounts that a plan excludes. */
    List<Line> read(List<TableRows.Row> rows) {
        firstHeaderLine = rows.stream()
                .limit(MAX_TITLE_LINES)
                .filter(row -> asHeader(normalize(row)).isPresent())
                .mapToInt(TableRows.Row::line)
                .findFirst()
                .orElse(0);
        hasDelimiters =
                rows.stream().anyMatch(row -> filled(row.text(), DELIMITERS).size() > 1);
        for (TableRows.Row row : rows) {
            if (row.hasUnclosedQuote()) {
                lines.add(new InvalidLine(
                        row.line(), "has a quote that is never closed", "Close the quote, or export the file again"));
            } else {
                add(row.line(), normalize(row));
            }
        }
        return lines;
    }

    /** Returns the lines of the titles, totals and footers that {@link #read} has found. */
    List<Integer> skippedLines() {
        Stream<Integer> totals = lines.stream()
                .flatMap(line ->
                        line instanceof Row row && row.miner() == null ? Stream.of(row.line()) : Stream.empty());
        return Stream.concat(titleLines.stream(), totals).sorted().toList();
    }

    private static String normalize(TableRows.Row row) {
        return Normalizer.normalize(row.text(), Normalizer.Form.NFKC)
                .replaceAll("\\p{Cf}", "")
                .replaceAll("[\u201c\u201d]", "\"")
                .replace('\u2019', '\'');
    }

    private void add(int line, String text) {
        String content = String.join(" ", split(text, " \t"));
        boolean isComment =
                content.isEmpty() && !MISSING_VALUE.matcher(text.strip()).lookingAt();
        if (isComment
                || matches(MARKUP, text.strip())
                || !LETTER_OR_DIGIT.matcher(text).find()
                || EXCLUDED_BY_PLAN.matcher(content).find()) {
            return;
        }
        Optional<TableHeader> next = asHeader(text);
        if (next.isPresent()) {
            header = next.get();
        } else if (hasAddress(text) && !hasAddress(content)) {
            lines.add(new InvalidLine(
                    line, "has a # before its miner, which begins a comment", "Put that cell in double quotes"));
        } else if (MULTIPLE_PAYEES.matcher(content).matches()) {
            Arrays.stream(content.split(" ")).forEach(payee -> lines.add(parseRow(line, payee)));
        } else if (isTitle(line, text)) {
            titleLines.add(line);
        } else {
            lines.add(parseRow(line, text));
        }
    }

    private Optional<TableHeader> asHeader(String text) {
        if (hasAddress(text) || MISSING_VALUE.matcher(text).find()) {
            return Optional.empty();
        }
        TableHeader repeated = new TableHeader(header.separator(), split(text, header.separator()));
        return repeated.equals(header)
                ? Optional.of(header)
                : TableHeader.parse(text, lines.isEmpty() && header.equals(TableHeader.NONE))
                        .filter(parsed -> parsed.names().stream().noneMatch(this::isNumber));
    }

    private boolean isTitle(int line, String text) {
        if (hasAddress(text) || MISSING_VALUE.matcher(text).find()) {
            return false;
        }
        List<String> cells = filled(text, DELIMITERS);
        List<String> words =
                cells.size() == 1 ? filled(PAGE_OR_TIME.matcher(cells.get(0)).replaceAll("-"), BLANKS) : List.of();
        if (line < firstHeaderLine && lines.isEmpty()) {
            return cells.size() == 1 ? !isNameAndAmount(words) : !hasPaymentCells(cells);
        }
        // A name has no spaces. Where spaces separate the cells, though, two words may be a name and a damaged amount.
        return hasDelimiters
                && text.indexOf('#') < 0
                && (words.size() > 1 || (cells.size() == 1 && matches(PAGE_OR_TIME, cells.get(0))))
                && words.stream().allMatch(word -> matches(WORD, word) || matches(DATE, word));
    }

    private boolean isNameAndAmount(List<String> words) {
        return words.size() > 1
                && isNumber(words.get(1))
                && !matches(YEAR, words.get(1))
                && !matches(DATE, words.get(1))
                && words.stream().skip(2).allMatch(amounts::isUnit);
    }

    private boolean hasPaymentCells(List<String> cells) {
        List<String> values =
                cells.stream().filter(cell -> !matches(DATE, cell)).toList();
        long names = values.stream().filter(NAME.asMatchPredicate()).count();
        return names > 1 || (names == 1 && values.stream().anyMatch(cell -> isNumber(cell) && !matches(NAME, cell)));
    }

    private Line parseRow(int line, String text) {
        List<String> separators = Stream.concat(Stream.of(header.separator()), SEPARATORS.stream())
                .filter(SEPARATORS::contains)
                .distinct()
                .toList();
        for (String separator : separators) {
            List<String> cells = split(text, separator);
            Optional<Line> row =
                    parseCells(line, new Cells(cells, separator, header.alignedWith(cells, separator)), text);
            if (row.isPresent()) {
                return row.get();
            }
        }
        return new InvalidLine(
                line,
                "names no miner and amount",
                "Correct it, or put a # before it if it is not a payment. " + PaidAmounts.FORMAT_HINT);
    }

    /** One way to split a line, with the header that describes those cells. */
    private record Cells(List<String> values, String separator, TableHeader columns) {
        String get(int index) {
            return values.get(index);
        }

        /** Returns the indexes of the cells that are not empty and pass a test. */
        List<Integer> where(Predicate<String> test) {
            return IntStream.range(0, values.size())
                    .filter(i -> !get(i).isEmpty() && test.test(get(i)))
                    .boxed()
                    .toList();
        }
    }

    /** Returns empty if these cells are neither a payment nor a total. */
    private Optional<Line> parseCells(int line, Cells cells, String text) {
        List<Integer> labels = cells.where(cell -> !isNumber(cell) && !amounts.isUnit(cell) && !matches(DATE, cell));
        List<Integer> miners = findMiners(cells, labels, text);
        boolean isTotal = !hasAddress(text)
                && (labels.isEmpty()
                        ? miners.isEmpty() && !cells.where(this::isBareAmount).isEmpty()
                        : isTotalLabel(cells.get(labels.get(0)), miners.isEmpty() || miners.contains(labels.get(0))));
        List<Integer> payees = isTotal ? List.of() : miners;
        List<Integer> numbers = cells.where(this::isNumber).stream()
                .filter(i -> !payees.contains(i))
                .toList();
        return numbers.isEmpty() || (payees.isEmpty() && !isTotal)
                ? Optional.empty()
                : Optional.of(chooseCells(line, cells, payees, cells.columns.amounts(numbers)));
    }

    /** @param isPayee whether no other cell names the payee */
    private static boolean isTotalLabel(String cell, boolean isPayee) {
        return matches(TOTAL, cell) || (isPayee && CellText.isTotalLabel(cell) && !matches(ACCOUNT_NAME, cell));
    }

    /** Returns whether a cell is an amount, and not a name and an amount that the wrong separator has left together. */
    private boolean isBareAmount(String cell) {
        return !Character.isLetter(cell.charAt(0))
                && amounts.number(cell)
                        .filter(number -> amounts.baseUnits(number, true) >= 0)
                        .isPresent();
    }

    /**
     * Returns the indexes of the cells that may name the miner.
     *
     * @param labels the cells that are not a number, a unit or a date
     */
    private List<Integer> findMiners(Cells cells, List<Integer> labels, String text) {
        List<Integer> names = cells.where(NAME.asMatchPredicate()).stream()
                .filter(i -> !cells.columns.isNote(i))
                .toList();
        List<Integer> addresses =
                names.stream().filter(i -> hasAddress(cells.get(i))).toList();
        if (!addresses.isEmpty()) {
            List<Integer> inColumn = cells.columns.payees(addresses);
            return inColumn.isEmpty() ? addresses : inColumn;
        }
        if (cells.columns.hasPayeeColumn()) {
            return cells.columns.payees(names);
        }
        if (labels.isEmpty()) {
            return isNumericNameAndAmount(cells, text) ? names.subList(0, 1) : List.of();
        }
        // In "1042,pending", the number is the name.
        boolean followsNumericName = cells.columns.equals(TableHeader.NONE)
                && labels.get(0) > 0
                && isNumber(cells.get(0))
                && !cells.get(0).matches(".*[.,].*");
        return labels.size() == 1 && names.containsAll(labels) && !followsNumericName ? labels : List.of();
    }

    /** Returns whether the first of two cells is a name, although it reads as a number or a unit. */
    private boolean isNumericNameAndAmount(Cells cells, String text) {
        if (!cells.where(cell -> true).equals(List.of(0, 1))
                || !cells.get(0).matches("[\\p{L}\\d]+")
                || !isNumber(cells.get(1))) {
            return false;
        }
        return text.contains("=") || !matches(INTEGER, cells.get(0)) || !matches(INTEGER, cells.get(1));
    }

    /** @param miners empty for a total */
    private Line chooseCells(int line, Cells cells, List<Integer> miners, List<Integer> numbers) {
        if (cells.separator.equals(COMMA) && numbers.stream().anyMatch(i -> isSplitAtComma(cells.values, i))) {
            return new InvalidLine(
                    line,
                    "has a comma that could be a decimal mark or a column separator",
                    PaidAmounts.DECIMAL_POINT_HINT);
        }
        if (numbers.size() != 1 || miners.size() > 1) {
            return new InvalidLine(
                    line,
                    "does not contain exactly one " + (numbers.size() == 1 ? "address" : "amount"),
                    "Add a header line that names the columns 'address' and 'amount'. Or: " + PaidAmounts.FORMAT_HINT);
        }
        int index = numbers.get(0);
        String units = cells.where(amounts::isUnit).stream()
                .filter(i -> !miners.contains(i))
                .map(cells::get)
                .collect(Collectors.joining(" ", cells.get(index) + " " + cells.columns.name(index) + " ", ""));
        return amounts.otherUnit(units)
                .<Line>map(unit -> new InvalidLine(
                        line,
                        "gives its amount in " + unit,
                        amounts.unitRemedy() + "; a merge-mined coin needs --coin"))
                .orElseGet(() -> new Row(
                        line,
                        miners.isEmpty() ? null : cells.get(miners.get(0)),
                        amounts.number(cells.get(index)).orElseThrow(),
                        miners.isEmpty() && !cells.where(CellText::isTotalLabel).isEmpty()));
    }

    private static boolean isSplitAtComma(List<String> cells, int index) {
        return index + 1 < cells.size() && matches(ONE_NUMBER, cells.get(index) + COMMA + cells.get(index + 1));
    }

    private boolean isNumber(String cell) {
        return amounts.number(cell).isPresent();
    }

    private static boolean hasAddress(String text) {
        return ADDRESS.matcher(text).find();
    }

    private static boolean matches(Pattern pattern, String text) {
        return pattern.matcher(text).matches();
    }
}
