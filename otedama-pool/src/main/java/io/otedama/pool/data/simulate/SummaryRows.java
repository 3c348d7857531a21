package io.otedama.pool.data.simulate;

import io.otedama.gateway.csv.CsvFile.Row;
import java.util.regex.Pattern;

/** Recognises the total or average below a spreadsheet's data, which would otherwise count as one more miner or interval. */
final class SummaryRows {
    private static final Pattern LABEL = Pattern.compile("(?i)((grand |sub-?)?totals?|sum|average|avg|mean|median):?");

    private SummaryRows() {}

    /** Throws a {@link io.otedama.error.ConfigurationException} if a cell of the row has such a label. */
    static void reject(Row row) {
        for (String cell : row.cells()) {
            if (LABEL.matcher(cell).matches()) {
                throw WrittenQuantities.invalid(cell, "marks a summary of other rows", "Delete this row, or rename it");
            }
        }
    }
}
