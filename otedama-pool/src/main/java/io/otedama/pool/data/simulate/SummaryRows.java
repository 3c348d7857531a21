package io.otedama.pool.data.simulate;

import io.otedama.gateway.csv.CsvFile.Row;
import java.util.regex.Pattern;

/** Recognises the total or average below a spreadsheet's data, which would otherwise count as one more miner or interval. */
final class SummaryRows {
    private static final Pattern LABEL = Pattern.compile("(?i)((grand |sub-?)?totals?|sum|average|avg|mean|median):?");

    private SummaryRows() {}

    /** Returns whether a cell of the row is such a label and nothing else. A miner may well be called Total Mining. */
    static boolean isLabelled(Row row) {
        return row.cells().stream().anyMatch(LABEL.asMatchPredicate());
    }
}
