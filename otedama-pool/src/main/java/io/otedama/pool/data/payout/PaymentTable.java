package io.otedama.pool.data.payout;

import io.otedama.payment.PayoutPlan.Skipped.Reason;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the miner and the amount in each row of a payment list, from the cell contents and the column headers. A row
 * that is ambiguous is reported, never guessed. Not thread-safe.
 */
final class PaymentTable {
    private static final String COMMA = ",";

    /** The separators to try, in order. The first that yields a name and a number is used for the line. */
    private static final List<String> SEPARATORS = List.of("\t", ";", "|", COMMA, " \t=");

    /** Matches an address: at least 25 alphanumeric characters, but not a transaction ID. */
    private static final Pattern ADDRESS = Pattern.compile("(?<!\\p{Alnum})(?!\\p{XDigit}{64})\\p{Alnum}{25,}");

    private static final Pattern NAME = Pattern.compile("[^\\s=,;|]+");
    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final Pattern ONE_NUMBER = Pattern.compile("[^.,]*\\d,(\\d+|\\d{3}\\.\\d+)[^\\d.,-]*");
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt):?");
    private static final Pattern AMOUNT_HEADER = Pattern.compile("(?i).*\\b(amount|payable|value)\\b.*");
    private static final Pattern ADDRESS_HEADER = Pattern.compile("(?i).*\\b(address|account|miner)\\b.*");
    private static final Pattern MULTIPLE_PAYEES =
            Pattern.compile("([^\\s=,;]+=[\\d.]+\\s++){1,1000}+[^\\s=,;]+=[\\d.]+");

    /** Matches the end of a {@code payout plan} line for an account that is not to be paid. */
    private static final Pattern EXCLUDED_BY_PLAN = Pattern.compile(Stream.concat(
                    Arrays.stream(Reason.values()).map(PayoutPlanCommand::reason),
                    Stream.of(PayoutPlanCommand.TRANSFERRED))
            .collect(Collectors.joining("|", "\\d[\\s,;\"]+(", ")[\\s,;\"]*$")));

    private final WrittenAmounts amounts;
    private final List<Line> lines = new ArrayList<>();
    private List<String> headers = List.of();
    private String headerSeparator = "";
    private boolean hasAddress;

    PaymentTable(WrittenAmounts amounts) {
        this.amounts = amounts;
    }

    /** The parsed content of one line; lines are counted from 1. */
    sealed interface Line {}

    /**
     * A row with an amount.
     *
     * @param miner null for the row that holds the total
     */
    record Row(int line, @Nullable String miner, String number) implements Line {}

    record InvalidLine(int line, String problem, String remedy) implements Line {}

    /** Parses the rows, skipping titles, column headers, comments and the accounts that a plan excludes. */
    List<Line> read(List<TableRows.Row> rows) {
        for (TableRows.Row row : rows) {
            if (row.hasUnclosedQuote()) {
                lines.add(new InvalidLine(
                        row.line(), "has a quote that is never closed", "Close the quote, or export the file again"));
                continue;
            }
            String normalized =
                    Normalizer.normalize(row.text(), Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
            add(row.line(), normalized.replaceAll("[\u201c\u201d]", "\"").replace('\u2019', '\''));
        }
        return lines;
    }

    private void add(int line, String text) {
        String normalized = String.join(" ", split(text, " \t"));
        boolean containsAddress = ADDRESS.matcher(normalized).find();
        // Report it, because it would otherwise be skipped as a heading.
        if (!containsAddress && !normalized.isEmpty() && ADDRESS.matcher(text).find()) {
            lines.add(new InvalidLine(
                    line, "has a # before its miner, which begins a comment", "Put that cell in double quotes"));
            return;
        }
        if (EXCLUDED_BY_PLAN.matcher(normalized).find() || (!containsAddress && isHeading(text, normalized))) {
            return;
        }
        hasAddress |= containsAddress;
        if (MULTIPLE_PAYEES.matcher(normalized).matches()) {
            Arrays.stream(normalized.split(" ")).forEach(payee -> lines.add(parseRow(line, payee, false)));
        } else {
            lines.add(parseRow(line, text, containsAddress));
        }
    }

    /**
     * Returns whether a line is a title or header. For a header, stores the column names and discards the lines above
     * it as titles.
     */
    private boolean isHeading(String text, String normalized) {
        boolean hasNumber = SEPARATORS.stream()
                .anyMatch(candidate -> !numberIndexes(split(text, candidate)).isEmpty());
        if (hasNumber || (hasAddress && DIGIT.matcher(normalized).find())) {
            return false;
        }
        for (String separator : SEPARATORS) {
            List<String> cells = split(text, separator);
            if (cells.size() > 1 && cells.stream().anyMatch(AMOUNT_HEADER.asMatchPredicate())) {
                headers = cells;
                headerSeparator = separator;
                lines.removeIf(title -> !hasAddress);
                break;
            }
        }
        return true;
    }

    private Line parseRow(int line, String text, boolean containsAddress) {
        for (String separator : SEPARATORS) {
            List<String> cells = split(text, separator);
            List<Integer> numbers = numberIndexes(cells);
            List<Integer> others = IntStream.range(0, cells.size())
                    .filter(i -> !numbers.contains(i) && !cells.get(i).isEmpty() && !amounts.isUnit(cells.get(i)))
                    .boxed()
                    .toList();
            List<Integer> miners = others.stream()
                    .filter(i -> NAME.matcher(cells.get(i)).matches())
                    .filter(i -> containsAddress ? ADDRESS.matcher(cells.get(i)).find() : others.size() == 1)
                    .toList();
            boolean isTotal = !containsAddress
                    && (others.isEmpty()
                            || TOTAL.matcher(cells.get(others.get(0))).matches());
            if (!numbers.isEmpty() && (isTotal || !miners.isEmpty())) {
                return chooseCells(line, cells, separator, isTotal ? List.of() : miners);
            }
        }
        return new InvalidLine(line, "names no miner and amount", PaidAmounts.FORMAT_HINT);
    }

    /**
     * Picks the miner and amount cells of a row.
     *
     * @param miners the indexes of the cells that may name a miner; empty for a total
     */
    private Line chooseCells(int line, List<String> cells, String separator, List<Integer> miners) {
        boolean isAligned = isWhitespace(separator) ? cells.size() == headers.size() : headers.size() > 1;
        List<String> columns = separator.equals(headerSeparator) && isAligned ? headers : List.of();
        List<Integer> numbers = inColumn(columns, AMOUNT_HEADER, numberIndexes(cells));
        List<Integer> minerCells = miners.size() > 1 ? inColumn(columns, ADDRESS_HEADER, miners) : miners;
        if (separator.equals(COMMA) && numbers.stream().anyMatch(i -> isSplitAtComma(cells, i))) {
            return new InvalidLine(
                    line,
                    "has a comma that could be a decimal mark or a column separator",
                    PaidAmounts.DECIMAL_POINT_HINT);
        }
        if (numbers.size() != 1 || (miners.size() > 1 && minerCells.size() != 1)) {
            return new InvalidLine(
                    line,
                    "does not contain exactly one " + (numbers.size() == 1 ? "address" : "amount"),
                    "Add a header line that names the columns 'address' and 'amount'. Or: " + PaidAmounts.FORMAT_HINT);
        }
        int index = numbers.get(0);
        String units = cells.get(index) + " " + (columns.size() > index ? columns.get(index) : "") + " "
                + cells.stream().filter(amounts::isUnit).collect(Collectors.joining(" "));
        return amounts.otherUnit(units)
                .<Line>map(unit -> new InvalidLine(
                        line,
                        "gives its amount in " + unit,
                        amounts.unitRemedy() + "; a merge-mined coin needs --coin"))
                .orElseGet(() -> new Row(
                        line,
                        minerCells.isEmpty() ? null : cells.get(minerCells.get(0)),
                        amounts.number(cells.get(index)).orElseThrow()));
    }

    private static boolean isSplitAtComma(List<String> cells, int index) {
        return index + 1 < cells.size()
                && ONE_NUMBER
                        .matcher(cells.get(index) + COMMA + cells.get(index + 1))
                        .matches();
    }

    /** Returns the indexes that lie in a column with a matching header; all of them if there is no such column. */
    private static List<Integer> inColumn(List<String> columns, Pattern header, List<Integer> indexes) {
        return columns.stream().noneMatch(header.asMatchPredicate())
                ? indexes
                : indexes.stream()
                        .filter(i -> i < columns.size()
                                && header.matcher(columns.get(i)).matches())
                        .toList();
    }

    private List<Integer> numberIndexes(List<String> cells) {
        return IntStream.range(0, cells.size())
                .filter(i -> amounts.number(cells.get(i)).isPresent())
                .boxed()
                .toList();
    }

    private static boolean isWhitespace(String separator) {
        return separator.startsWith(" ");
    }

    /** Splits a line into unquoted cells, up to a comment. Consecutive blanks count as one separator. */
    private static List<String> split(String text, String separator) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < text.length() && (isQuoted || text.charAt(i) != '#'); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                isQuoted = !isQuoted;
            } else if (!isQuoted && separator.indexOf(c) >= 0) {
                cells.add(cell.toString());
                cell.setLength(0);
            } else {
                cell.append(c);
            }
        }
        cells.add(cell.toString());
        cells.replaceAll(value -> value.strip().replaceAll("^'|'$", ""));
        cells.removeIf(value -> value.isEmpty() && isWhitespace(separator));
        return cells;
    }
}
