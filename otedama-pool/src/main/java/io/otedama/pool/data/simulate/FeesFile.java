package io.otedama.pool.data.simulate;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.csv.CellText;
import io.otedama.gateway.csv.CsvFile;
import io.otedama.gateway.csv.CsvFile.Column;
import io.otedama.gateway.csv.CsvFile.Row;
import io.otedama.gateway.csv.TableLayout;
import io.otedama.gateway.csv.WrittenValue;
import io.otedama.pool.data.simulate.WrittenQuantities.Quantity;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the series of {@code --fees}: a block's transaction fees in coins, one row per interval. Other columns are ignored. */
final class FeesFile {
    /** Two years of Bitcoin's blocks, or 270 years of days. */
    private static final int MAX_ROWS = 110_000;

    private static final TableLayout LAYOUT = new TableLayout(
            List.of("fees", "fee")::contains,
            List.of("fees", "fee", "date")::contains,
            false,
            csv -> FeesFile::isInterval);

    private FeesFile() {}

    /** Returns the amounts in base units. */
    static List<Long> read(Path file, Network chain, Consumer<String> skipped) {
        CsvFile csv = CsvFile.read(file, LAYOUT, MAX_ROWS);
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
        Function<String, Quantity> parser = text -> WrittenQuantities.parse(text, usesDecimalComma, "0.05");
        List<Long> series = csv.map(row -> parser.apply(row.cell(fees)).coins(chain));
        csv.requireTotals(List.of(fees), parser.andThen(Quantity::number));
        csv.skipped().forEach(skipped);
        return series;
    }

    /** A date without an amount is a gap in the series, which would shift the later intervals. */
    private static boolean isInterval(Row row) {
        return !SummaryRows.isLabelled(row)
                && (CellText.isDate(row.cells().get(0)) || row.cells().stream().anyMatch(CellText::isNumber));
    }
}
