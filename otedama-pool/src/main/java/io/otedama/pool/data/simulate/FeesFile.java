package io.otedama.pool.data.simulate;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.csv.CsvFile;
import io.otedama.gateway.csv.CsvFile.Column;
import io.otedama.gateway.csv.WrittenValue;
import java.nio.file.Path;
import java.util.List;

/** Reads the series of {@code --fees}: a block's transaction fees in coins, one row per interval. Other columns are ignored. */
final class FeesFile {
    /** Two years of Bitcoin's blocks, or 270 years of days. */
    private static final int MAX_ROWS = 110_000;

    private FeesFile() {}

    /** Returns the amounts in base units. */
    static List<Long> read(Path file, Network chain) {
        CsvFile csv = CsvFile.read(file, MAX_ROWS);
        csv.requireNoComments("Give that row an amount, or delete it");
        Column fees = csv.column("fees", "fee")
                .orElseThrow(() -> csv.headingProblem(
                        "has no column fees", "Begin the file with a heading row that has one, such as date,fees"));
        String ticker = chain.rules().ticker();
        if (!fees.unit().isEmpty() && !WrittenValue.namesCoins(fees.unit(), ticker)) {
            throw csv.headingProblem(
                    "gives the fees in " + fees.unit(), "Convert them to " + CoinUnit.symbolOf(chain) + " per block");
        }
        boolean usesDecimalComma = csv.usesDecimalComma(List.of(fees));
        return csv.map(row -> {
            SummaryRows.reject(row);
            return WrittenQuantities.parse(row.cell(fees), usesDecimalComma, "0.05")
                    .coins(chain);
        });
    }
}
