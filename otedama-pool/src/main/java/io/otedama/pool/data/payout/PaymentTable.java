package io.otedama.pool.data.payout;

import io.otedama.payment.PayoutPlan.Skipped.Reason;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    private static final Pattern AMOUNT_HEAD = Pattern.compile("(?i).*\\b(amount|payable|value)\\b.*");
    private static final Pattern ADDRESS_HEAD = Pattern.compile("(?i).*\\b(address|account|miner)\\b.*");
    private static final Pattern SEVERAL = Pattern.compile("([^\\s=,;]+=[\\d.]+\\s++){1,1000}+[^\\s=,;]+=[\\d.]+");

    /** Matches the end of a {@code payout plan} line for an account that is not to be paid. */
    private static final Pattern LEFT_OUT = Pattern.compile(Arrays.stream(Reason.values())
            .map(PayoutPlanCommand::reason)
            .collect(Collectors.joining("|", "\\d[\\s,;\"]+(", ")[\\s,;\"]*$")));

    private final WrittenAmounts amounts;
    private final List<Line> lines = new ArrayList<>();
    private List<String> heads = List.of();
    private String headSeparator = "";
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

    record Unclear(int line, String problem, String remedy) implements Line {}

    /** Parses the rows, skipping titles, column headers, comments and the accounts that a plan excludes. */
    List<Line> read(List<TableRows.Row> rows) {
        for (TableRows.Row row : rows) {
            if (row.isCutOff()) {
                lines.add(new Unclear(
                        row.line(), "has a quote that is never closed", "Close the quote, or export the file again"));
                continue;
            }
            String plain =
                    Normalizer.normalize(row.text(), Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
            add(row.line(), plain.replaceAll("[\u201c\u201d]", "\"").replace('\u2019', '\''));
        }
        return lines;
    }

    private void add(int line, String text) {
        String plain = String.join(" ", split(text, " \t"));
        boolean names = ADDRESS.matcher(plain).find();
        // Report it, because it would otherwise be skipped as a heading.
        if (!names && !plain.isEmpty() && ADDRESS.matcher(text).find()) {
            lines.add(new Unclear(
                    line, "has a # before its miner, which begins a comment", "Put that cell in double quotes"));
            return;
        }
        if (LEFT_OUT.matcher(plain).find() || (!names && isHeading(text, plain))) {
            return;
        }
        hasAddress |= names;
        if (SEVERAL.matcher(plain).matches()) {
            Arrays.stream(plain.split(" ")).forEach(payee -> lines.add(row(line, payee, false)));
        } else {
            lines.add(row(line, text, names));
        }
    }

    /**
     * Returns whether a line is a title or header. For a header, stores the column names and discards the lines above
     * it as titles.
     */
    private boolean isHeading(String text, String plain) {
        boolean hasNumber =
                SEPARATORS.stream().anyMatch(one -> !numbers(split(text, one)).isEmpty());
        if (hasNumber || (hasAddress && DIGIT.matcher(plain).find())) {
            return false;
        }
        for (String separator : SEPARATORS) {
            List<String> cells = split(text, separator);
            if (cells.size() > 1 && cells.stream().anyMatch(AMOUNT_HEAD.asMatchPredicate())) {
                heads = cells;
                headSeparator = separator;
                lines.removeIf(title -> !hasAddress);
                break;
            }
        }
        return true;
    }

    private Line row(int line, String text, boolean names) {
        for (String separator : SEPARATORS) {
            List<String> cells = split(text, separator);
            List<Integer> numbers = numbers(cells);
            List<Integer> others = IntStream.range(0, cells.size())
                    .filter(i -> !numbers.contains(i) && !cells.get(i).isEmpty() && !amounts.isUnit(cells.get(i)))
                    .boxed()
                    .toList();
            List<Integer> miners = others.stream()
                    .filter(i -> NAME.matcher(cells.get(i)).matches())
                    .filter(i -> names ? ADDRESS.matcher(cells.get(i)).find() : others.size() == 1)
                    .toList();
            boolean isTotal = !names
                    && (others.isEmpty()
                            || TOTAL.matcher(cells.get(others.get(0))).matches());
            if (!numbers.isEmpty() && (isTotal || !miners.isEmpty())) {
                return choose(line, cells, separator, isTotal ? List.of() : miners);
            }
        }
        return new Unclear(line, "names no miner and amount", PaidAmounts.FORM);
    }

    /**
     * Picks the miner and amount cells of a row.
     *
     * @param miners the indexes of the cells that may name a miner; empty for a total
     */
    private Line choose(int line, List<String> cells, String separator, List<Integer> miners) {
        boolean isAligned = isBlanks(separator) ? cells.size() == heads.size() : heads.size() > 1;
        List<String> columns = separator.equals(headSeparator) && isAligned ? heads : List.of();
        List<Integer> numbers = under(columns, AMOUNT_HEAD, numbers(cells));
        List<Integer> named = miners.size() > 1 ? under(columns, ADDRESS_HEAD, miners) : miners;
        if (separator.equals(COMMA) && numbers.stream().anyMatch(i -> isCutAtComma(cells, i))) {
            return new Unclear(
                    line, "has a comma that could be a decimal mark or a column separator", PaidAmounts.POINT);
        }
        if (numbers.size() != 1 || (miners.size() > 1 && named.size() != 1)) {
            return new Unclear(
                    line,
                    "does not contain exactly one " + (numbers.size() == 1 ? "address" : "amount"),
                    "Add a header line that names the columns 'address' and 'amount'. Or: " + PaidAmounts.FORM);
        }
        int at = numbers.get(0);
        String units = cells.get(at) + " " + (columns.size() > at ? columns.get(at) : "") + " "
                + cells.stream().filter(amounts::isUnit).collect(Collectors.joining(" "));
        return amounts.otherUnit(units)
                .<Line>map(unit -> new Unclear(
                        line, "gives its amount in " + unit, amounts.rightUnit() + "; a merge-mined coin needs --coin"))
                .orElseGet(() -> new Row(
                        line,
                        named.isEmpty() ? null : cells.get(named.get(0)),
                        amounts.number(cells.get(at)).orElseThrow()));
    }

    private static boolean isCutAtComma(List<String> cells, int at) {
        return at + 1 < cells.size()
                && ONE_NUMBER.matcher(cells.get(at) + COMMA + cells.get(at + 1)).matches();
    }

    /** Returns the indexes that lie in a column with a matching header; all of them if there is no such column. */
    private static List<Integer> under(List<String> columns, Pattern head, List<Integer> places) {
        return columns.stream().noneMatch(head.asMatchPredicate())
                ? places
                : places.stream()
                        .filter(i -> i < columns.size()
                                && head.matcher(columns.get(i)).matches())
                        .toList();
    }

    private List<Integer> numbers(List<String> cells) {
        return IntStream.range(0, cells.size())
                .filter(i -> amounts.number(cells.get(i)).isPresent())
                .boxed()
                .toList();
    }

    private static boolean isBlanks(String separator) {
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
        cells.replaceAll(one -> one.strip().replaceAll("^'|'$", ""));
        cells.removeIf(one -> one.isEmpty() && isBlanks(separator));
        return cells;
    }
}
