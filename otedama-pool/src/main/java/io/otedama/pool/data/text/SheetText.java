package io.otedama.pool.data.text;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Income;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.PaidAddress;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.WalletBalance;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.pool.console.TextTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** A reconciliation sheet for a terminal. A long list is cut to its largest entries. */
public final class SheetText {
    private static final int MAX_LISTED = 40;

    private static final List<ToLongFunction<Row>> AMOUNTS =
            List.of(Row::restored, Row::paid, Row::correction, Row::proposed, Row::part, Row::balance);

    private final Reconciliation sheet;
    private final CoinUnit unit;
    private final String ticker;
    private final List<String> lines = new ArrayList<>();

    private SheetText(Reconciliation sheet, Network chain) {
        this.sheet = sheet;
        this.unit = CoinUnit.of(chain);
        this.ticker = chain.rules().ticker();
    }

    public static List<String> lines(Reconciliation sheet, Network chain) {
        return new SheetText(sheet, chain).write();
    }

    private List<String> write() {
        lines.add("Reconciliation sheet " + sheet.number() + ". The ledger lacks " + time(sheet.fromMillis()) + " to "
                + time(sheet.toMillis()) + ". Amounts are in " + CoinUnit.symbolOf(ticker) + ".");
        if (sheet.number() > 1) {
            lines.add("It lists only what has appeared since the last approval, and the accounts that this affects.");
            lines.add("What you have approved is booked, so do not repeat its corrections or payments.");
        }
        addIncome();
        addTransactions();
        addAddresses();
        addPayments();
        addRows();
        addWallet();
        addSentences("Notes", sheet.notes());
        // These come last, where a terminal still shows them.
        addSentences("The sheet waits for", sheet.waitsFor());
        addSentences("Cells to edit", sheet.problems());
        return lines;
    }

    private void addIncome() {
        TextTable table = new TextTable("source", ">amount", "reference");
        for (Income income : largest(sheet.income(), Income::amount)) {
            table.row(
                    income.upstream() ? "upstream payment" : "block " + income.height(),
                    unit.format(income.amount()),
                    income.reference());
        }
        table.row(
                "total",
                unit.format(sheet.income().stream().mapToLong(Income::amount).sum()),
                "");
        addList("Lost income", table.lines(), sheet.income().size());
    }

    private void addTransactions() {
        List<String> entries = new ArrayList<>();
        for (Transaction sent :
                largest(sheet.transactions(), each -> each.kind() == null ? Long.MAX_VALUE : each.amount())) {
            String kind = sent.kind() == null ? "undecided" : sent.kind().name().toLowerCase(Locale.ROOT);
            entries.add(time(sent.epochMillis()) + "  " + sent.txid());
            entries.add("  " + kind + (sent.account().isEmpty() ? "" : " (" + sent.account() + ")") + ": sent "
                    + unit.format(sent.amount()) + ", fee " + unit.format(sent.fee()) + ". Reason: " + sent.reason());
        }
        addList(
                "Wallet transactions that the ledger lacks",
                entries,
                sheet.transactions().size());
    }

    private void addAddresses() {
        TextTable table = new TextTable("address", ">received", "possible accounts");
        for (PaidAddress paid : largest(sheet.addresses(), PaidAddress::received)) {
            table.row(paid.address(), unit.format(paid.received()), String.join(", ", paid.candidates()));
        }
        addList("Paid addresses to attribute", table.lines(), sheet.addresses().size());
    }

    private void addPayments() {
        TextTable table = new TextTable("account", ">amount", "txid");
        for (ManualPayment payment : largest(sheet.edits().payments(), ManualPayment::amount)) {
            table.row(payment.account(), unit.format(payment.amount()), payment.txid());
        }
        addList(
                "Payments that you added",
                table.lines(),
                sheet.edits().payments().size());
    }

    private void addRows() {
        boolean hasExcess = sheet.rows().stream().anyMatch(row -> row.earlierExcess() != 0);
        TextTable table = new TextTable(
                "account",
                ">restored",
                ">paid",
                ">correction",
                ">proposed",
                ">part",
                ">balance",
                hasExcess ? ">earlier excess" : "");
        for (Row row : largest(sheet.rows(), SheetText::importance)) {
            addRow(table, row.account(), List.of(row), hasExcess);
        }
        addRow(table, "total", sheet.rows(), hasExcess);
        addList("Accounts", table.lines(), sheet.rows().size());
    }

    /** The pool's own rows and the edited ones are never cut in favour of others. */
    private static long importance(Row row) {
        if (row.account().startsWith("pool:")) {
            return Long.MAX_VALUE;
        }
        if (row.correction() != 0 || row.part() != row.proposed()) {
            return Long.MAX_VALUE - 1;
        }
        return AMOUNTS.stream()
                .mapToLong(amount -> Math.abs(amount.applyAsLong(row)))
                .max()
                .orElseThrow();
    }

    private void addRow(TextTable table, String name, List<Row> rows, boolean hasExcess) {
        List<String> cells = new ArrayList<>(List.of(name));
        AMOUNTS.forEach(
                amount -> cells.add(unit.format(rows.stream().mapToLong(amount).sum())));
        cells.add(
                hasExcess
                        ? unit.format(
                                rows.stream().mapToLong(Row::earlierExcess).sum())
                        : "");
        table.row(cells.toArray());
    }

    private void addWallet() {
        WalletBalance wallet = sheet.wallet();
        // While the sheet waits, its amounts include income that the wallet cannot spend yet.
        if (wallet == null || !sheet.waitsFor().isEmpty()) {
            return;
        }
        long difference = wallet.difference();
        String comparison = difference == 0
                ? "exactly what"
                : unit.format(Math.abs(difference), ticker) + (difference > 0 ? " more than" : " less than");
        lines.add("");
        lines.add("The wallet holds " + unit.format(wallet.funds(), ticker) + ", " + comparison
                + " the ledger will account for.");
    }

    private void addSentences(String title, List<String> sentences) {
        if (!sentences.isEmpty()) {
            addSection(
                    title,
                    sentences.stream()
                            .limit(MAX_LISTED)
                            .map(text -> "- " + text)
                            .toList());
        }
        if (sentences.size() > MAX_LISTED) {
            lines.add("  And " + (sentences.size() - MAX_LISTED) + " more; --json lists them all.");
        }
    }

    private void addList(String title, List<String> entries, int count) {
        if (count > 0) {
            addSection(title, entries);
        }
        if (count > MAX_LISTED) {
            lines.add("  These are the largest " + MAX_LISTED + " of " + count + "; --csv FILE writes them all.");
        }
    }

    private void addSection(String title, List<String> entries) {
        lines.add("");
        lines.add(title + ":");
        entries.forEach(entry -> lines.add("  " + entry));
    }

    /** Keeps their order. */
    private static <T> List<T> largest(List<T> items, ToLongFunction<T> size) {
        long[] sizes = items.stream().mapToLong(size).toArray();
        return IntStream.range(0, sizes.length)
                .boxed()
                .sorted(Comparator.comparingLong((Integer index) -> sizes[index])
                        .reversed())
                .limit(MAX_LISTED)
                .sorted()
                .map(items::get)
                .toList();
    }

    private static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }
}
