package io.otedama.gateway.csv;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of line in a reconciliation sheet's CSV file, and the columns that each one uses. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
enum SheetLine {
    SHEET(List.of(SheetColumn.RESTORE), List.of(), List.of(), "This line identifies the sheet"),
    INCOME(List.of(), List.of(SheetColumn.AMOUNT), List.of(), "The lost income is read from the wallet"),
    TRANSACTION(
            List.of(SheetColumn.TXID),
            List.of(SheetColumn.PAID, SheetColumn.PROPOSED),
            List.of(SheetColumn.KIND, SheetColumn.ACCOUNT),
            "To book a transaction differently, fill its kind"),
    ADDRESS(
            List.of(SheetColumn.ADDRESS, SheetColumn.ACCOUNT),
            List.of(SheetColumn.PAID),
            List.of(SheetColumn.AMOUNT),
            "To say whose money an address received, fill its account and amount"),
    PAYMENT(
            List.of(),
            List.of(),
            List.of(SheetColumn.TXID, SheetColumn.ACCOUNT, SheetColumn.AMOUNT),
            "A payment has a txid, an account and an amount"),
    ACCOUNT(
            List.of(SheetColumn.ACCOUNT),
            List.of(SheetColumn.RESTORED, SheetColumn.PAID, SheetColumn.PROPOSED, SheetColumn.BALANCE),
            List.of(SheetColumn.CORRECTION, SheetColumn.PART),
            "To change an account, fill its correction or part, or add a payment line");

    /** The amount of an address line that stands for all that the other lines leave. */
    static final String REST = "rest";

    /** Say what the line is about. */
    final List<SheetColumn> keys;

    /** Are computed by the pool. */
    final List<SheetColumn> readOnly;

    /** Are empty until the operator fills them. */
    final List<SheetColumn> editable;

    /** What to do instead of changing another cell. */
    final String advice;

    SheetLine(List<SheetColumn> keys, List<SheetColumn> readOnly, List<SheetColumn> editable, String advice) {
        this.keys = keys;
        this.readOnly = readOnly;
        this.editable = editable;
        this.advice = advice;
    }

    static Optional<SheetLine> named(String word) {
        return Stream.of(values())
                .filter(line -> line.name().equalsIgnoreCase(word))
                .findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean uses(SheetColumn column) {
        return column == SheetColumn.LINE
                || column == SheetColumn.NOTE
                || column == SheetColumn.CHECK
                || keys.contains(column)
                || readOnly.contains(column)
                || editable.contains(column);
    }
}
