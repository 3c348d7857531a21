package io.otedama.pool.data.amounts;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The column names of a payment list, and what they say about each column. */
record TableHeader(String separator, List<String> names) {
    static final TableHeader NONE = new TableHeader("", List.of());

    private static final String ACCOUNT_WORDS =
            "address|account|miner|wallet|payee|recipient|adresse|konto|compte|cuenta|direcci\u00f3n";

    /** A column with such a name may hold a person's name, so it counts only if no account is given. */
    private static final String PERSON_WORDS = "name|customer|client|user|username|login|kunde";

    private static final String AMOUNT_WORDS = "amount|payable|value|betrag|montant|importe";

    private static final Pattern ACCOUNT = containing(ACCOUNT_WORDS);
    private static final Pattern PERSON = containing(PERSON_WORDS);
    private static final Pattern AMOUNT = containing(AMOUNT_WORDS);
    private static final Pattern NOTE = containing("notes?|remarks?|comments?|memo|reference");
    private static final Pattern ONE_WORD =
            Pattern.compile("(?iu)(" + ACCOUNT_WORDS + "|" + PERSON_WORDS + "|" + AMOUNT_WORDS + ")( ?\\(.*\\))?");

    private static Pattern containing(String words) {
        return Pattern.compile("(?iu)(?<![\\p{L}#])(" + words + ")(?![\\p{L}\\d])");
    }

    /**
     * Reads a line that has neither an amount nor an address as a header. A row with a damaged amount looks much the
     * same, so a header must name both its payee and its amount column.
     *
     * @param isFirst whether no row precedes the line, in which case one column name is enough
     */
    static Optional<TableHeader> parse(String text, boolean isFirst) {
        return TableCells.SEPARATORS.stream()
                .filter(separator -> TableCells.filled(text, separator).size() > 1)
                .findFirst()
                .map(separator -> new TableHeader(separator, TableCells.split(text, separator)))
                .filter(header -> header.namesBothColumns() || (isFirst && header.namesOneColumn()));
    }

    private boolean namesBothColumns() {
        return indexes()
                .filter(i -> is(AMOUNT, i))
                .anyMatch(amount ->
                        indexes().anyMatch(payee -> payee != amount && (is(ACCOUNT, payee) || is(PERSON, payee))));
    }

    private boolean namesOneColumn() {
        return !separator.equals(TableCells.BLANKS) && names.stream().anyMatch(ONE_WORD.asMatchPredicate());
    }

    /** Returns this header if it describes a row that was split in this way, and otherwise {@link #NONE}. */
    TableHeader alignedWith(List<String> cells, String rowSeparator) {
        boolean isAligned = separator.equals(TableCells.BLANKS) ? cells.size() == names.size() : cells.size() > 1;
        return separator.equals(rowSeparator) && isAligned ? this : NONE;
    }

    boolean hasPayeeColumn() {
        return has(ACCOUNT) || has(PERSON);
    }

    /** Returns those of the columns that hold payees. */
    List<Integer> payees(List<Integer> columns) {
        return select(has(ACCOUNT) ? ACCOUNT : PERSON, columns).stream()
                .filter(i -> !is(AMOUNT, i))
                .toList();
    }

    /** Returns those of the columns that hold amounts; all of them if the header does not say. */
    List<Integer> amounts(List<Integer> columns) {
        return has(AMOUNT) ? select(AMOUNT, columns) : columns;
    }

    boolean isNote(int column) {
        return is(NOTE, column) && !is(ACCOUNT, column);
    }

    /** Returns the name of a column; empty if it has none. */
    String name(int column) {
        return column < names.size() ? names.get(column) : "";
    }

    private List<Integer> select(Pattern kind, List<Integer> columns) {
        return columns.stream().filter(i -> is(kind, i)).toList();
    }

    private boolean has(Pattern kind) {
        return indexes().anyMatch(i -> is(kind, i));
    }

    private boolean is(Pattern kind, int column) {
        return kind.matcher(name(column)).find();
    }

    private IntStream indexes() {
        return IntStream.range(0, names.size());
    }
}
