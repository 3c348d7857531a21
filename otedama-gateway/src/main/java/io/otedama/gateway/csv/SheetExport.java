package io.otedama.gateway.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.otedama.Reconciliation;
import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Income;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.PaidAddress;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a reconciliation sheet as CSV (RFC 4180), with amounts in coins. Its editable cells hold only the operator's edits,
 * so {@link SheetImport} reads exactly those back.
 */
public final class SheetExport {
    /** A name with one of these would make the whole file look binary, or in another encoding. */
    private static final Pattern UNREADABLE = Pattern.compile("[\\p{Cc}\\ufffd]");

    private final Reconciliation sheet;
    private final SheetCells cells;
    private final CsvWriter csv;

    private SheetExport(Reconciliation sheet, Network chain, CsvWriter csv) {
        this.sheet = sheet;
        this.cells = new SheetCells(CoinUnit.of(chain), chain.rules().ticker(), false);
        this.csv = csv;
    }

    /** Leaves the writer open. */
    public static void write(Reconciliation sheet, Network chain, Writer out) throws IOException {
        CsvWriter csv = CsvWriter.builder().build(out);
        new SheetExport(sheet, chain, csv).writeLines();
        csv.flush();
    }

    private void writeLines() {
        csv.writeRecord(
                Stream.of(SheetColumn.values()).map(SheetColumn::heading).toList());
        new Line(SheetLine.SHEET)
                .text(SheetColumn.RESTORE, sheet.restore())
                .text(
                        SheetColumn.NOTE,
                        "Sheet " + sheet.number() + " for " + time(sheet.fromMillis()) + " to " + time(sheet.toMillis())
                                + ". Amounts are in " + CoinUnit.symbolOf(cells.ticker()))
                .write();
        sheet.income().forEach(this::writeIncome);
        writeTransactions();
        writeAddresses();
        sheet.edits().payments().forEach(this::writePayment);
        writeAccounts();
    }

    private void writeIncome(Income income) {
        String source = income.upstream() ? "Upstream payment " : "Reward of block " + income.height() + " ";
        new Line(SheetLine.INCOME)
                .readOnly(SheetColumn.AMOUNT, income.amount())
                .text(SheetColumn.NOTE, source + income.reference())
                .write();
    }

    private void writeTransactions() {
        Map<String, TransactionEdit> edits = byKey(sheet.edits().transactions(), TransactionEdit::txid);
        for (Transaction transaction : sheet.transactions()) {
            TransactionEdit edit = edits.remove(transaction.txid());
            String payer = transaction.account().isEmpty() ? "" : " from " + transaction.account();
            transactionLine(transaction.txid(), edit)
                    .readOnly(SheetColumn.PAID, transaction.amount())
                    .proposedKind(edit == null ? transaction.kind() : null)
                    .text(
                            SheetColumn.NOTE,
                            "Sent " + time(transaction.epochMillis()) + payer + " with a fee of "
                                    + cells.format(transaction.fee()) + ". Reason: " + transaction.reason())
                    .write();
        }
        edits.forEach((txid, edit) -> transactionLine(txid, edit).write());
    }

    private Line transactionLine(String txid, @Nullable TransactionEdit edit) {
        Line line = new Line(SheetLine.TRANSACTION).text(SheetColumn.TXID, txid);
        return edit == null
                ? line
                : line.text(SheetColumn.KIND, SheetCells.word(edit.kind())).text(SheetColumn.ACCOUNT, edit.account());
    }

    private void writeAddresses() {
        Map<List<String>, Attribution> edits =
                byKey(sheet.edits().addresses(), edit -> List.of(edit.address(), edit.account()));
        for (PaidAddress paid : sheet.addresses()) {
            for (String account : paid.candidates().isEmpty() ? List.of("") : paid.candidates()) {
                addressLine(paid.address(), account, edits.remove(List.of(paid.address(), account)))
                        .readOnly(SheetColumn.PAID, paid.received())
                        .write();
            }
        }
        edits.values()
                .forEach(edit ->
                        addressLine(edit.address(), edit.account(), edit).write());
    }

    private Line addressLine(String address, String account, @Nullable Attribution edit) {
        Line line =
                new Line(SheetLine.ADDRESS).text(SheetColumn.ADDRESS, address).text(SheetColumn.ACCOUNT, account);
        if (edit == null) {
            return line.text(
                    SheetColumn.NOTE,
                    account.isEmpty()
                            ? "Fill account with a named account or with this address"
                            : "Fill amount with this account's part of paid or with the word rest");
        }
        return edit.amount() == null
                ? line.text(SheetColumn.AMOUNT, SheetLine.REST)
                : line.amount(SheetColumn.AMOUNT, edit.amount());
    }

    private void writePayment(ManualPayment payment) {
        new Line(SheetLine.PAYMENT)
                .text(SheetColumn.TXID, payment.txid())
                .text(SheetColumn.ACCOUNT, payment.account())
                .amount(SheetColumn.AMOUNT, payment.amount())
                .write();
    }

    /** An edit that spells an address differently than its row keeps a line of its own. */
    private void writeAccounts() {
        Map<String, AccountEdit> edits = byKey(sheet.edits().accounts(), AccountEdit::account);
        for (Row row : sheet.rows()) {
            accountLine(row.account(), edits.remove(row.account()))
                    .readOnly(SheetColumn.RESTORED, row.restored())
                    .readOnly(SheetColumn.PAID, row.paid())
                    .readOnly(SheetColumn.PROPOSED, row.proposed())
                    .readOnly(SheetColumn.BALANCE, row.balance())
                    .text(
                            SheetColumn.NOTE,
                            row.earlierExcess() == 0
                                    ? ""
                                    : "Earlier sheets found an excess of " + cells.format(row.earlierExcess()))
                    .write();
        }
        edits.forEach((account, edit) -> accountLine(account, edit).write());
    }

    private Line accountLine(String account, @Nullable AccountEdit edit) {
        Line line = new Line(SheetLine.ACCOUNT).text(SheetColumn.ACCOUNT, account);
        if (edit != null && edit.correction() != 0) {
            line.amount(SheetColumn.CORRECTION, edit.correction());
        }
        return edit == null || edit.part() == null ? line : line.amount(SheetColumn.PART, edit.part());
    }

    private static <K, V> Map<K, V> byKey(List<V> edits, Function<V, K> key) {
        Map<K, V> map = new LinkedHashMap<>();
        edits.forEach(edit -> map.put(key.apply(edit), edit));
        return map;
    }

    private static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Collects the cells of one line. The read-only ones must be added in the order of {@link SheetLine#readOnly}. */
    private final class Line {
        private final SheetLine kind;
        private final Map<SheetColumn, String> texts = new EnumMap<>(SheetColumn.class);
        private final List<Long> exported = new ArrayList<>();

        Line(SheetLine kind) {
            this.kind = kind;
            texts.put(SheetColumn.LINE, kind.word());
        }

        Line text(SheetColumn column, String text) {
            texts.put(column, SpreadsheetText.escape(UNREADABLE.matcher(text).replaceAll("?")));
            return this;
        }

        Line amount(SheetColumn column, long amount) {
            texts.put(column, cells.format(amount));
            return this;
        }

        Line readOnly(SheetColumn column, long amount) {
            exported.add(amount);
            return amount(column, amount);
        }

        Line proposedKind(@Nullable Kind proposed) {
            exported.add(SheetCheck.numberOf(proposed));
            return text(SheetColumn.PROPOSED, SheetCells.word(proposed));
        }

        void write() {
            if (!exported.isEmpty()) {
                long key = SheetCheck.keyOf(kind.keys.stream().map(this::cell));
                texts.put(SheetColumn.CHECK, new SheetCheck(key, exported).text());
            }
            csv.writeRecord(Stream.of(SheetColumn.values()).map(this::cell).toList());
        }

        private String cell(SheetColumn column) {
            return texts.getOrDefault(column, "");
        }
    }
}
