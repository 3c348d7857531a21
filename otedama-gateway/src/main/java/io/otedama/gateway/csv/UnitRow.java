package io.otedama.gateway.csv;

import io.otedama.gateway.csv.CsvFile.Column;
import io.otedama.gateway.csv.CsvFile.Row;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A row of units directly below the heading. It says what the numbers mean, so skipping it could change every amount. */
record UnitRow(Row row) {
    private static final Pattern UNIT = Pattern.compile(
            "[(\\[]?(?:in )?(%|\\p{Sc}|[mu\u00b5\u03bc]?[A-Z]{3,4}|(?i:m?btc|bits|sat(?:oshi)?s?|[kmgtpe]?h/s|days?))[)\\]]?");
    private static final Pattern LABEL = Pattern.compile("(?i)(units?|einheit(en)?|\u5355\u4f4d)?[:\uff1a]?");

    /** Returns empty if this is another kind of row. */
    static Optional<UnitRow> of(Row row, List<Column> columns, TableLayout layout) {
        UnitRow units = new UnitRow(row);
        boolean hasKey = columns.stream()
                .filter(column -> layout.isKey().test(column.name()))
                .anyMatch(key -> !LABEL.matcher(row.cell(key)).matches()
                        && (layout.hasNames() || units.under(key).isEmpty()));
        boolean hasUnit = columns.stream()
                .anyMatch(column -> layout.isRead().test(column.name())
                        && !units.under(column).isEmpty());
        return hasUnit && !hasKey && row.cells().stream().noneMatch(CellText::isValue)
                ? Optional.of(units)
                : Optional.empty();
    }

    /** Returns an empty text if the column has no unit here. */
    String under(Column column) {
        Matcher unit = UNIT.matcher(row.cell(column));
        return unit.matches() ? unit.group(1) : "";
    }
}
