package io.otedama.gateway.csv;

import io.otedama.gateway.csv.CsvFile.Column;
import io.otedama.gateway.csv.CsvFile.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The place of a table's heading row. A title has no separator or another one, so each line is tried with each.
 *
 * @param line counted from 1
 * @param known how many of its headings the table reads
 * @param width how many cells it has
 */
record HeadingRow(long line, char separator, boolean hasKey, long known, int width) {
    /** How many lines with text can precede the heading. */
    static final int MAX_TITLE_LINES = 50;

    /** How far above the heading a title such as {@code Account,Northwind} is taken for one. */
    private static final int MAX_DISTANCE = 6;

    /**
     * Returns the likeliest row, even if it lacks the key, so that an error can name it. A heading row without a separator has one
     * column, in which a comma is then part of a number.
     *
     * @param candidates the first rows as each separator splits them, beginning with the tab
     */
    static HeadingRow choose(List<HeadingRow> candidates) {
        Comparator<HeadingRow> firstAndWidest =
                Comparator.comparingLong(HeadingRow::line).thenComparingInt(row -> -row.width);
        Optional<HeadingRow> first =
                candidates.stream().filter(HeadingRow::hasKey).min(firstAndWidest);
        return candidates.stream()
                .filter(row -> first.isEmpty() || row.equals(first.get()) || row.mayFollowTitle(first.get()))
                .min(Comparator.comparingLong((HeadingRow row) -> -Math.min(2, row.known))
                        .thenComparing(firstAndWidest))
                .orElse(new HeadingRow(1, '\t', false, 0, 0));
    }

    /** A row that fits under the earlier one is its data, such as that of a customer called account. */
    private boolean mayFollowTitle(HeadingRow earlier) {
        return hasKey && width > earlier.width && line <= earlier.line + MAX_DISTANCE;
    }

    static HeadingRow of(Row row, char separator, TableLayout layout) {
        List<String> names = row.asColumns().stream().map(Column::name).toList();
        return new HeadingRow(
                row.line(),
                separator,
                names.stream().anyMatch(layout.isKey()),
                names.stream().filter(layout.isRead()).count(),
                row.cells().size());
    }
}
