package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.otedama.ledger.HistoryGap;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a spreadsheet, text entered by miners and operators stays text, and amounts stay numbers. */
class StatementCsvTest {
    private static List<CsvRecord> rows(String text) {
        EntryEvent event = new EntryEvent(5, 1, EntryKind.CORRECTION, "", 0, text);
        Statement statement = new Statement(text, 0, 10, true, 30, List.of(new StatementLine(event, -20)));
        return CsvReader.builder()
                .ofCsvRecord(StatementCsv.of(StatementView.of(statement, List.of(), "BTC", true)))
                .stream()
                .toList();
    }

    @Test
    void onlyTheRestoresWithinThePeriodAreNamed() {
        Statement statement = new Statement("alice", 60_000, 120_000, true, 0, List.of());
        List<HistoryGap> gaps =
                List.of(new HistoryGap(0, 59_999), new HistoryGap(1_000, 61_000), new HistoryGap(120_000, 130_000));

        assertThat(StatementCsv.of(StatementView.of(statement, gaps, "BTC", false)))
                .containsOnlyOnce("Incomplete")
                .contains("from 1970-01-01T00:00:01Z to 1970-01-01T00:01:01Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1+1",
                "+1",
                "-1",
                "@SUM(A1)",
                "\t1",
                " =1",
                "\uff1d1",
                "\"=1\"",
                "0012",
                "1e5",
                "1/2",
                "2026-01-31",
                "12:30",
                "5%",
                "TRUE",
                "Mar-1",
                "$5"
            })
    void textThatASpreadsheetWouldEvaluateIsMarkedAsText(String text) {
        CsvRecord line = rows(text).get(2);

        assertThat(line.getField(1)).isEqualTo("'" + text);
        assertThat(line.getField(8)).isEqualTo("'" + text);
        assertThat(line.getFields().subList(4, 6)).containsExactly("-0.00000020", "0.00000010");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1BpEi6DfDAUFd7GtittLSdBeYJvcoaVggu", "pool:fee", "a,\"b\"\nc"})
    void otherTextIsUnchanged(String text) {
        assertThat(rows(text))
                .hasSize(4)
                .element(2)
                .satisfies(line -> assertThat(line.getField(1)).isEqualTo(text));
    }

    @Test
    void theCoinColumnIsTheTickerByWhichScriptsSelectRows() {
        StatementLine line = new StatementLine(new EntryEvent(5, 1, EntryKind.CORRECTION, "", 0, "refund"), 20);
        Statement statement = new Statement("alice", 0, 10, true, 0, List.of(line));

        assertThat(StatementCsv.of(StatementView.of(statement, List.of(), "XEC", true))
                        .lines()
                        .skip(1))
                .isNotEmpty()
                .allMatch(row -> row.contains(",alice,XEC,"));
    }

    @Test
    void escapesFormulaAfterASemicolonSeparator() {
        assertThat(rows("a;=1+1").get(2).getField(1)).isEqualTo("a;'=1+1");
    }
}
