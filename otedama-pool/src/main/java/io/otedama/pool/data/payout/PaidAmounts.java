package io.otedama.pool.data.payout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Amount;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what an operator has paid: {@code ADDRESS=0.5} for each miner, in coins, as wallets and {@code payout plan} show them, or
 * {@code @FILE} with one miner a line, as people save lists and tables.
 */
public final class PaidAmounts {
    private static final String LIST = "@";

    /** Enough for about 300,000 miners in a list, or 100,000 in the JSON of a plan. */
    private static final int MAX_LIST_BYTES = 16 * BoundedFile.MIB;

    private static final Pattern PAYEE = Pattern.compile("([^\\s=,;]+)\\s*[=,;\\s]\\s*([0-9.]+)");
    private static final String FORM =
            "Save it as text with a line ADDRESS=AMOUNT for each miner, in coins, such as 0.5";
    private static final String POINT = "Write amounts with a point before the decimals, and no other mark. " + FORM;
    private static final String TWICE = "is not the only amount for that miner";
    private static final String SUM_ONCE = "Write their sum once";

    private final Problems problems = new Problems(key -> key);
    private final Map<String, Long> paid = new LinkedHashMap<>();
    private final WrittenAmounts amounts;

    private PaidAmounts(String ticker) {
        this.amounts = new WrittenAmounts(ticker);
    }

    /** The words of a command line, so that the list of {@code payout paid} comes here and is not split into words before. */
    public static String[] keepLists(String[] words) {
        int command = Arrays.asList(words).indexOf("paid");
        String[] kept = words.clone();
        for (int i = command + 1; command > 0 && i < kept.length; i++) {
            kept[i] = kept[i].startsWith(LIST) ? LIST + kept[i] : kept[i];
        }
        return kept;
    }

    /**
     * @param ticker of the coin that was paid
     * @return base units by miner
     * @throws ConfigurationException with every mistake
     */
    static Map<String, Long> parse(List<String> payees, String ticker) {
        PaidAmounts amounts = new PaidAmounts(ticker);
        for (String payee : payees) {
            if (payee.startsWith(LIST)) {
                amounts.readList(payee);
            } else {
                amounts.readPayee(payee);
            }
        }
        amounts.problems.throwIfAny();
        return amounts.paid;
    }

    private void readPayee(String payee) {
        Matcher parts = PAYEE.matcher(payee.strip());
        long amount = parts.matches() ? WrittenAmounts.baseUnits(parts.group(2), false) : 0;
        if (amount <= 0) {
            problems.add(payee, "names no miner and amount", "Write ADDRESS=AMOUNT, in coins, such as 0.5");
        } else if (paid.put(parts.group(1), amount) != null) {
            problems.add(payee, TWICE, SUM_ONCE);
        }
    }

    private void readList(String named) {
        List<String> text;
        try {
            text = lines(SavedText.decode(
                    BoundedFile.read(TypedPath.parse(named.substring(LIST.length())), MAX_LIST_BYTES)));
        } catch (BoundedFile.TooLargeException e) {
            problems.add(named, e.problem(), "Check that this is the right file, or split the list");
            return;
        } catch (IOException | ConfigurationException e) {
            problems.add(
                    named,
                    "is no list that can be read",
                    "Name an existing file behind the @, with a list or a whole plan");
            return;
        }
        for (int i = 0; i < text.size(); i++) {
            if (text.get(i).length() > SavedText.MAX_LINE_CHARS) {
                problems.add(
                        named, "line " + (i + 1) + " has more than " + SavedText.MAX_LINE_CHARS + " characters", FORM);
                return;
            }
        }
        int before = paid.size();
        List<Unclear> wrong = take(new PaymentTable().read(text));
        if (!wrong.isEmpty()) {
            Unclear first = wrong.get(0);
            String line = "line " + first.line() + ", '" + RepeatLog.clean(text.get(first.line() - 1)) + "', ";
            String more = wrong.size() == 1 ? "" : "; " + (wrong.size() - 1) + " more are not understood";
            problems.add(named, line + first.problem() + more, first.remedy());
        } else if (paid.size() == before) {
            problems.add(named, "names no miner that is paid", "Export it again. " + FORM);
        }
    }

    /** Of {@code payout plan --json}, a line for each that is to be paid. */
    private static List<String> lines(String text) throws IOException {
        if (!text.strip().startsWith("{")) {
            return text.lines().toList();
        }
        List<String> lines = new ArrayList<>();
        for (JsonNode one : new ObjectMapper().readTree(text).path("accounts")) {
            if (one.path("paid-now").asBoolean()) {
                lines.add(one.path("address").asText() + "="
                        + Amount.toCoins(one.path("payable").asLong()));
            }
        }
        return lines;
    }

    /** Returns the lines that cannot be taken. */
    private List<Unclear> take(List<Line> lines) {
        boolean commas = lines.stream()
                .anyMatch(line -> line instanceof Row row && WrittenAmounts.hasDecimalComma(row.number()));
        List<Unclear> wrong = new ArrayList<>();
        List<Row> totals = new ArrayList<>();
        long sum = 0;
        for (Line line : lines) {
            if (!(line instanceof Row row)) {
                wrong.add((Unclear) line);
                continue;
            }
            long units = WrittenAmounts.baseUnits(row.number(), commas);
            if (WrittenAmounts.isAmbiguous(row.number(), commas)) {
                wrong.add(new Unclear(row.line(), "may have thousands or decimals", POINT));
            } else if (units < 0) {
                wrong.add(new Unclear(row.line(), "has no amount above zero with at most eight decimals", FORM));
            } else if (row.miner() == null) {
                totals.add(row);
            } else if (units > 0 && paid.put(row.miner(), units) != null) {
                wrong.add(new Unclear(row.line(), TWICE, SUM_ONCE));
            } else {
                sum += units;
            }
        }
        for (Row total : totals) {
            if (wrong.isEmpty() && WrittenAmounts.baseUnits(total.number(), commas) != sum) {
                wrong.add(new Unclear(
                        total.line(),
                        "names no miner, and is not the total of the other lines, " + Amount.toCoins(sum),
                        "See whether a miner is missing; then correct that line, or delete it"));
            }
        }
        return wrong;
    }

    /** What a line says; lines are counted from 1. */
    private sealed interface Line {}

    /**
     * @param miner null: it is the total
     */
    private record Row(int line, @Nullable String miner, String number) implements Line {}

    private record Unclear(int line, String problem, String remedy) implements Line {}

    /** Finds the miner and the amount in each line of a list or a table, by what the cells hold and what their columns are called. */
    private final class PaymentTable {
        private static final String COMMA = ",";

        /** The first that gives a name and a number is that of the line. */
        private static final List<String> SEPARATORS = List.of("\t", ";", "|", COMMA, " \t=");

        /** No address is shorter; the id of a transaction is none. */
        private static final Pattern ADDRESS = Pattern.compile("(?<!\\p{Alnum})(?!\\p{XDigit}{64})\\p{Alnum}{25,}");

        private static final Pattern NAME = Pattern.compile("[^\\s=,;|]+");
        private static final Pattern DIGIT = Pattern.compile("\\d");
        private static final Pattern ONE_NUMBER = Pattern.compile("[^.,]*\\d,(\\d+|\\d{3}\\.\\d+)[^\\d.,-]*");
        private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt):?");
        private static final Pattern AMOUNT_HEAD = Pattern.compile("(?i).*\\b(amount|payable|value)\\b.*");
        private static final Pattern ADDRESS_HEAD = Pattern.compile("(?i).*\\b(address|account|miner)\\b.*");
        private static final Pattern SEVERAL = Pattern.compile("([^\\s=,;]+=[\\d.]+\\s++){1,1000}+[^\\s=,;]+=[\\d.]+");

        /** How a line of {@code payout plan} ends that is not to be paid. */
        private static final Pattern LEFT_OUT = Pattern.compile(Arrays.stream(Reason.values())
                .map(PayoutPlanCommand::reason)
                .collect(Collectors.joining("|", "\\d[\\s,;\"]+(", ")[\\s,;\"]*$")));

        private final List<Line> lines = new ArrayList<>();
        private List<String> heads = List.of();
        private String headSeparator = "";
        private boolean hasAddress;

        /** Without titles, names of columns, comments, and those that a plan leaves out. */
        List<Line> read(List<String> text) {
            for (int i = 0; i < text.size(); i++) {
                String plain =
                        Normalizer.normalize(text.get(i), Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
                add(i + 1, plain.replaceAll("[\u201c\u201d]", "\"").replace('\u2019', '\''));
            }
            return lines;
        }

        private void add(int line, String text) {
            String plain = String.join(" ", split(text, " \t"));
            boolean names = ADDRESS.matcher(plain).find();
            if (!names && !plain.isEmpty() && ADDRESS.matcher(text).find()) { // as a heading it would be passed over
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

        /** Takes the names of the columns; what stood above them was a title. */
        private boolean isHeading(String text, String plain) {
            boolean hasNumber = SEPARATORS.stream()
                    .anyMatch(one -> !numbers(split(text, one)).isEmpty());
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
            return new Unclear(line, "names no miner and amount", FORM);
        }

        /**
         * @param miners places of the cells that may name one; none in a total
         */
        private Line choose(int line, List<String> cells, String separator, List<Integer> miners) {
            boolean isAligned = isBlanks(separator) ? cells.size() == heads.size() : heads.size() > 1;
            List<String> columns = separator.equals(headSeparator) && isAligned ? heads : List.of();
            List<Integer> numbers = under(columns, AMOUNT_HEAD, numbers(cells));
            List<Integer> named = miners.size() > 1 ? under(columns, ADDRESS_HEAD, miners) : miners;
            if (separator.equals(COMMA) && numbers.stream().anyMatch(i -> isCutAtComma(cells, i))) {
                return new Unclear(line, "has a comma that may stand before decimals or between columns", POINT);
            }
            if (numbers.size() != 1 || (miners.size() > 1 && named.size() != 1)) {
                return new Unclear(
                        line,
                        "has not exactly one " + (numbers.size() == 1 ? "address" : "amount"),
                        "Call two columns 'address' and 'amount' in a first line. Or: " + FORM);
            }
            int at = numbers.get(0);
            String units = cells.get(at) + " " + (columns.size() > at ? columns.get(at) : "") + " "
                    + cells.stream().filter(amounts::isUnit).collect(Collectors.joining(" "));
            return amounts.otherUnit(units)
                    .<Line>map(unit -> new Unclear(
                            line,
                            "counts in " + unit,
                            amounts.rightUnit() + "; a coin that is mined along needs --coin"))
                    .orElseGet(() -> new Row(
                            line,
                            named.isEmpty() ? null : cells.get(named.get(0)),
                            amounts.number(cells.get(at)).orElseThrow()));
        }

        private static boolean isCutAtComma(List<String> cells, int at) {
            return at + 1 < cells.size()
                    && ONE_NUMBER
                            .matcher(cells.get(at) + COMMA + cells.get(at + 1))
                            .matches();
        }

        /** Those of the places that are in a column of that name; all when there is no such column. */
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

        /** Cells without their quotes, up to a comment. Several blanks are one separator. */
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
}
