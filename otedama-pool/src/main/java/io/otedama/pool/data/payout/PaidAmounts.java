package io.otedama.pool.data.payout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import de.siegmar.fastcsv.reader.CsvParseException;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.data.payout.PaymentTable.Line;
import io.otedama.pool.data.payout.PaymentTable.Row;
import io.otedama.pool.data.payout.PaymentTable.Unclear;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the arguments of {@code payout paid}: {@code ADDRESS=0.5} for each miner, in coins, or {@code @FILE} with a
 * list, a spreadsheet export or a saved {@code payout plan}.
 */
public final class PaidAmounts {
    private static final String LIST = "@";

    /** Enough for about 300,000 miners in a list, or 100,000 in the JSON of a plan. */
    private static final int MAX_LIST_BYTES = 16 * BoundedFile.MIB;

    private static final Pattern PAYEE = Pattern.compile("([^\\s=,;]+)\\s*[=,;\\s]\\s*([0-9.]+)");
    static final String FORM = "Save it as text with a line ADDRESS=AMOUNT for each miner, in coins, such as 0.5";
    static final String POINT = "Write amounts with a decimal point and no thousands separators. " + FORM;
    private static final String SPLIT = "Check that this is the right file, or split the list";
    private static final String TWICE = "repeats a miner";
    private static final String SUM_ONCE = "Write their sum once";

    private final Problems problems = new Problems(key -> key);
    private final Map<String, Long> paid = new LinkedHashMap<>();
    private final WrittenAmounts amounts;

    private PaidAmounts(String ticker) {
        this.amounts = new WrittenAmounts(ticker);
    }

    /**
     * Escapes the {@code @FILE} arguments of {@code payout paid}, which picocli would otherwise expand as argument
     * files.
     */
    public static String[] keepLists(String[] words) {
        int command = Arrays.asList(words).indexOf("paid");
        String[] kept = words.clone();
        for (int i = command + 1; command > 0 && i < kept.length; i++) {
            kept[i] = kept[i].startsWith(LIST) ? LIST + kept[i] : kept[i];
        }
        return kept;
    }

    /**
     * Parses the payee arguments.
     *
     * @param ticker the ticker of the coin that was paid
     * @return the amounts in base units, by miner
     * @throws ConfigurationException listing every error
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
        long amount = parts.matches() ? amounts.baseUnits(parts.group(2), false) : 0;
        if (amount <= 0) {
            String problem = parts.matches() ? "has no " + amounts.validAmount() : "names no miner and amount";
            problems.add(payee, problem, "Write ADDRESS=AMOUNT, in coins, such as 0.5");
        } else if (paid.put(parts.group(1), amount) != null) {
            problems.add(payee, TWICE, SUM_ONCE);
        }
    }

    private void readList(String named) {
        String text;
        try {
            text = asList(SavedText.decode(
                    BoundedFile.read(TypedPath.parse(named.substring(LIST.length())), MAX_LIST_BYTES)));
        } catch (BoundedFile.TooLargeException e) {
            problems.add(named, e.problem(), SPLIT);
            return;
        } catch (IOException | ConfigurationException e) {
            problems.add(named, "cannot be read as a list", "Put the name of an existing list or plan after the @");
            return;
        }
        List<TableRows.Row> rows;
        try {
            rows = TableRows.of(text);
        } catch (CsvParseException e) {
            problems.add(named, "has a row with more than " + TableRows.MAX_CELLS + " cells", FORM);
            return;
        }
        if (rows.size() > TableRows.MAX_ROWS) {
            problems.add(named, "has more than " + TableRows.MAX_ROWS + " rows", SPLIT);
            return;
        }
        for (TableRows.Row row : rows) {
            if (!row.isCutOff() && row.text().length() > SavedText.MAX_LINE_CHARS) {
                problems.add(
                        named,
                        "line " + row.line() + " has more than " + SavedText.MAX_LINE_CHARS + " characters",
                        FORM);
                return;
            }
        }
        int before = paid.size();
        List<Unclear> wrong = take(new PaymentTable(amounts).read(rows));
        if (!wrong.isEmpty()) {
            Unclear first = wrong.get(0);
            String shown = text.lines().skip(first.line() - 1L).findFirst().orElse("");
            String line = "line " + first.line() + ", '" + RepeatLog.clean(shown) + "', ";
            String more = wrong.size() == 1 ? "" : "; " + (wrong.size() - 1) + " more are not understood";
            problems.add(named, line + first.problem() + more, first.remedy());
        } else if (paid.size() == before) {
            problems.add(named, "names no miner that is paid", "Export it again. " + FORM);
        }
    }

    /**
     * Converts the output of {@code payout plan --json} to one line per account that is to be paid. Other text is
     * returned unchanged.
     */
    private String asList(String text) throws IOException {
        if (!text.strip().startsWith("{")) {
            return text;
        }
        List<String> lines = new ArrayList<>();
        for (JsonNode one : new ObjectMapper().readTree(text).path("accounts")) {
            if (one.path("paid-now").asBoolean()) {
                lines.add(one.path("address").asText() + "="
                        + amounts.format(one.path("payable").asLong()));
            }
        }
        return String.join("\n", lines);
    }

    /** Adds the valid lines to the payments, and returns the invalid ones. */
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
            long units = amounts.baseUnits(row.number(), commas);
            if (WrittenAmounts.isAmbiguous(row.number(), commas)) {
                wrong.add(new Unclear(row.line(), "is ambiguous: its separator may mark thousands or decimals", POINT));
            } else if (units < 0) {
                wrong.add(new Unclear(row.line(), "has no " + amounts.validAmount(), FORM));
            } else if (row.miner() == null) {
                totals.add(row);
            } else if (units > 0 && paid.put(row.miner(), units) != null) {
                wrong.add(new Unclear(row.line(), TWICE, SUM_ONCE));
            } else {
                sum += units;
            }
        }
        for (Row total : totals) {
            if (wrong.isEmpty() && amounts.baseUnits(total.number(), commas) != sum) {
                wrong.add(new Unclear(
                        total.line(),
                        "names no miner, and is not the total of the other lines, " + amounts.format(sum),
                        "Check whether a miner is missing, then correct or delete that line"));
            }
        }
        return wrong;
    }
}
