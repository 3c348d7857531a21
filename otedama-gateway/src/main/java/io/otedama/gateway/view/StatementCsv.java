package io.otedama.gateway.view;

import static io.otedama.gateway.csv.SpreadsheetText.escape;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.otedama.chain.CoinUnit;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a statement as CSV (RFC 4180) for spreadsheets. Amounts are in coins and times in UTC. */
public final class StatementCsv {
    private StatementCsv() {}

    /** Returns the statement as CSV. The first and last data rows hold the opening and closing balances. */
    public static String of(StatementView statement) {
        StringWriter out = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().build(out)) {
            csv.writeRecord(
                    "time",
                    "account",
                    "coin",
                    "kind",
                    "amount",
                    "balance",
                    "reference",
                    "description",
                    "reason",
                    "gross",
                    "fee");
            String opening =
                    statement.complete() ? "Opening balance" : "Opening balance; earlier lines are not available";
            csv.writeRecord(balanceRow(statement, statement.from(), "OPENING", statement.opening(), opening));
            for (StatementView.Item item : statement.items()) {
                csv.writeRecord(
                        Instant.ofEpochMilli(item.at()).toString(),
                        escape(statement.account()),
                        escape(statement.ticker()),
                        item.kind().name(),
                        CoinUnit.ofTicker(statement.ticker()).format(item.amount()),
                        CoinUnit.ofTicker(statement.ticker()).format(item.balance()),
                        escape(item.reference()),
                        item.description(),
                        escape(Objects.requireNonNullElse(item.reason(), "")),
                        statement.format(item, item.gross()),
                        statement.format(item, item.fee()));
            }
            String closing = Stream.concat(
                            Stream.of("Closing balance"),
                            statement.gaps().stream().map(StatementView.Gap::describe))
                    .collect(Collectors.joining(". "));
            csv.writeRecord(balanceRow(statement, statement.to(), "CLOSING", statement.closing(), closing));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    private static List<String> balanceRow(
            StatementView statement, long at, String kind, long units, String description) {
        return List.of(
                Instant.ofEpochMilli(at).toString(),
                escape(statement.account()),
                escape(statement.ticker()),
                kind,
                "",
                CoinUnit.ofTicker(statement.ticker()).format(units),
                "",
                description,
                "",
                "",
                "");
    }
}
