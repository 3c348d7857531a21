package io.otedama.pool.data.payout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Amount;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.data.payout.PaymentTable.Line;
import io.otedama.pool.data.payout.PaymentTable.Row;
import io.otedama.pool.data.payout.PaymentTable.Unclear;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what an operator has paid: {@code ADDRESS=0.5} for each miner, in coins, as wallets and {@code payout plan} show them, or
 * {@code @FILE} with one miner a line, as people save lists and tables.
 */
public final class PaidAmounts {
    private static final String LIST = "@";
    private static final Pattern PAYEE = Pattern.compile("([^\\s=,;]+)\\s*[=,;\\s]\\s*([0-9.]+)");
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
            text = lines(SavedText.decode(Files.readAllBytes(TypedPath.parse(named.substring(LIST.length())))));
        } catch (IOException | ConfigurationException e) {
            problems.add(
                    named,
                    "is no list that can be read",
                    "Name an existing file behind the @, with a list or a whole plan");
            return;
        }
        int before = paid.size();
        List<Unclear> wrong = take(PaymentTable.read(text, amounts));
        if (!wrong.isEmpty()) {
            Unclear first = wrong.get(0);
            String line = "line " + first.line() + ", '" + RepeatLog.clean(text.get(first.line() - 1)) + "', ";
            String more = wrong.size() == 1 ? "" : "; " + (wrong.size() - 1) + " more are not understood";
            problems.add(named, line + first.problem() + more, first.remedy());
        } else if (paid.size() == before) {
            problems.add(named, "names no miner that is paid", "Export it again. " + PaymentTable.FORM);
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
                wrong.add(new Unclear(row.line(), "may have thousands or decimals", PaymentTable.POINT));
            } else if (units < 0) {
                wrong.add(new Unclear(
                        row.line(), "has no amount above zero with at most eight decimals", PaymentTable.FORM));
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
}
