package io.otedama.pool.data.amounts;

import java.util.ArrayList;
import java.util.List;

/** Splits one line of a payment list into cells. Each line may have its own separator. */
final class TableCells {
    static final String COMMA = ",";
    static final String BLANKS = " \t=";

    /** The separators to try, in order. */
    static final List<String> SEPARATORS = List.of("\t", ";", "|", COMMA, BLANKS);

    private TableCells() {}

    /**
     * Returns the unquoted cells up to a comment. Consecutive blanks count as one separator.
     *
     * @param separator each of its characters ends a cell
     */
    static List<String> split(String text, String separator) {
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
        cells.removeIf(value -> value.isEmpty() && separator.startsWith(" "));
        return cells;
    }

    /** Like {@link #split}, without the empty cells. */
    static List<String> filled(String text, String separator) {
        return split(text, separator).stream().filter(cell -> !cell.isEmpty()).toList();
    }
}
