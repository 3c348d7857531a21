package io.otedama.gateway.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Income;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.PaidAddress;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reconciliation sheet goes through a spreadsheet, and comes back as exactly the operator's edits. */
class SheetCsvTest {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final String RESTORE = "1700000000000-1";
    private static final String TXID = "1e".repeat(32);
    private static final String OTHER_TXID = "2f".repeat(32);
    private static final String SHARED = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final Edits UNEDITED = new Edits(RESTORE, List.of(), List.of(), List.of(), List.of());
    private static final Edits EDITED = new Edits(
            RESTORE,
            List.of(new AccountEdit("alice", -1_000, 112_500_000L), new AccountEdit("007", 0, 0L)),
            List.of(new TransactionEdit(TXID, Kind.WITHDRAWAL, "pool:reserve")),
            List.of(new Attribution(SHARED, "alice", 25_000_000L), new Attribution(SHARED, "carol", null)),
            List.of(new ManualPayment(OTHER_TXID, "alice", 50_000_000)));

    private static final List<Row> ROWS = List.of(
            new Row("alice", 112_500_000, 300_000_000, 0, 250_000_000, 250_000_000, 62_500_000, 0),
            new Row("bob", 123_456_789_012L, 0, 0, 1_230, 1_230, 123_456_790_242L, 5),
            new Row("007", 0, 0, 0, 0, 0, 0, 0));

    @TempDir
    Path directory;

    private static String export(List<Row> rows, Edits edits) throws IOException {
        Reconciliation sheet = new Reconciliation(
                "id",
                RESTORE,
                1,
                1_700_000_000_000L,
                1_700_086_400_000L,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new Income("3a".repeat(32), false, 120, 250_001_230)),
                List.of(new Transaction(
                        TXID, 1_700_000_500_000L, 300_000_000, 141, Kind.PAYMENT, "", "It paid miners")),
                List.of(new PaidAddress(SHARED, 100_000_000, List.of("alice", "bob"))),
                rows,
                null,
                edits);
        StringWriter out = new StringWriter();
        SheetExport.write(sheet, CHAIN, out);
        return out.toString();
    }

    private Edits read(String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    private Edits read(String text, Charset charset) throws IOException {
        return SheetImport.read(Files.write(directory.resolve("sheet.csv"), text.getBytes(charset)), CHAIN);
    }

    /** Replaces a cell of the export, whose cells have no commas. Lines are counted from 1. */
    private static String withCell(String csv, int line, String column, String text) {
        List<String> lines = new ArrayList<>(csv.lines().toList());
        String[] cells = lines.get(line - 1).split(",", -1);
        cells[List.of(lines.get(0).split(",", -1)).indexOf(column)] = text;
        lines.set(line - 1, String.join(",", cells));
        return String.join("\n", lines) + "\n";
    }

    private static String withoutNotes(String csv) {
        return csv.replaceAll("\"[^\"]*\"", "");
    }

    @Test
    void aCellInXecIsNotReadAsMillions() {
        SheetCells cells = new SheetCells(CoinUnit.ofTicker("XEC"), "XEC", false);

        assertThatThrownBy(() -> cells.amount("5000 XEC")).hasMessageContaining("MXEC");
        assertThat(cells.amount("0.005 MXEC")).isEqualTo(500_000);
    }

    @Test
    void anUntouchedExportHasOnlyTheEditsOfItsSheet() throws IOException {
        assertThat(read(export(ROWS, Edits.NONE))).isEqualTo(UNEDITED);
        assertThat(read(export(ROWS, EDITED))).isEqualTo(EDITED);
    }

    @Test
    void survivesSpreadsheetsOfOtherLocales() throws IOException {
        String general = withoutNotes(export(ROWS, EDITED))
                .replace("-0.00001000", "-1E-05")
                .replace("0.00001230", "1.23E-05")
                .replace("1234.56789012", "1234.56789")
                .replaceAll("(\\.\\d*[1-9])0+,", "$1,")
                .replaceAll("\\.0+,", ",");
        String german = general.replace(',', ';').replaceAll("(\\d)\\.(\\d)", "$1,$2");
        String reversed = general.lines()
                .map(line -> {
                    List<String> cells = new ArrayList<>(List.of(line.split(",", -1)));
                    Collections.reverse(cells);
                    return String.join(",", cells);
                })
                .collect(Collectors.joining("\n"));

        assertThat(german).contains(";1,125;");
        assertThat(read(general)).isEqualTo(EDITED);
        assertThat(read("\ufeff" + german)).isEqualTo(EDITED);
        assertThat(read(german.replace(';', '\t'), StandardCharsets.UTF_16)).isEqualTo(EDITED);
        assertThat(read(reversed)).isEqualTo(EDITED);
    }

    @Test
    void titlesTotalsRemarksAndCapitalsChangeNothing() throws IOException {
        String table =
                export(ROWS, EDITED).replace("\r\n", ",asked on 2 May\n").replaceFirst("asked on 2 May", "Remarks");
        String kept = "Restore of 14 November\n\n" + table.replace(",bob,", ",BOB,")
                + "Total,,1235.69289012,3,-0.00001\n\nChecked by Jane\n";

        assertThat(read(kept)).isEqualTo(EDITED);
        assertThatThrownBy(() -> read(kept.replace(",3,", ",4,")))
                .hasMessageContaining("column paid: looks like a total");
        assertThatThrownBy(() -> read(kept.replace("correction", "adjustment"))).hasMessageContaining("unknown column");
    }

    @Test
    void namesStayTextAndNeverMakeTheFileUnreadable() throws IOException {
        List<Row> rows = Stream.of("=1+1", "a;@b", "1e5", "#x", " zoë ", "a\0b\ufffd", "a,\"b\"\nc")
                .map(name -> new Row(name, 1, 0, 0, 0, 0, 1, 0))
                .toList();
        String csv = export(rows, Edits.NONE);

        assertThat(csv).contains("account,'=1+1,", "a;'@b", "account,'1e5,");
        assertThat(read(csv)).isEqualTo(UNEDITED);
        assertThat(read(csv.replace("ë", "e\u0308"))).isEqualTo(UNEDITED);
        assertThat(read(csv, Charset.forName("windows-1252"))).isEqualTo(UNEDITED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7 | balance    | 0.7         | balance    | read-only, but was changed from '0.62500000' to '0.7'
            7 | proposed   | 2.50000001  | proposed   | fill its correction or part
            7 | paid       | ''          | paid       | read-only
            8 | restored   | 1234.57     | restored   | save numbers with all their decimals
            7 | account    | dave        | account    | differs from the export
            7 | check      | ''          | restored   | no check cell
            7 | check      | 12          | check      | does not belong to this line
            7 | amount     | 1           | amount     | has no meaning in this line
            7 | correction | 0.000000001 | correction | more than 8 decimals
            7 | correction | 5 sat       | correction | not an amount in BTC
            7 | part       | #REF!       | part       | does not begin with a number
            7 | line       | total       | line       | not a kind of line
            3 | amount     | 3           | amount     | read-only
            4 | proposed   | withdrawal  | proposed   | fill its kind
            4 | kind       | gift        | kind       | Write payment, withdrawal, transfer, ignore or later
            4 | account    | pool:fee    | kind       | is empty
            5 | paid       | 2           | paid       | fill its account and amount
            5 | amount     | -1          | amount     | is negative
            """)
    void aChangeThatIsNoValidEditNamesItsCell(int line, String column, String text, String blamed, String message)
            throws IOException {
        String csv = withCell(withoutNotes(export(ROWS, Edits.NONE)), line, column, text);

        assertThatThrownBy(() -> read(csv))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("sheet.csv line " + line + ", column " + blamed, message);
    }

    @Test
    void aBalanceMayBeRecomputedAndALineCopiedForAnotherAccount() throws IOException {
        String csv = withCell(withoutNotes(export(ROWS, Edits.NONE)), 7, "correction", "0.1 BTC");
        csv = withCell(csv, 7, "balance", "0.725");
        csv = withCell(withCell(csv, 8, "account", "dave"), 8, "part", "0");

        assertThat(read(csv).accounts())
                .containsExactly(new AccountEdit("alice", 10_000_000, null), new AccountEdit("dave", 0, 0L));
    }

    @Test
    void anAccountThatIsEnteredForAnAddressTakesTheRest() throws IOException {
        String csv = withCell(withoutNotes(export(ROWS, Edits.NONE)), 5, "account", "carol");

        assertThat(read(csv).addresses()).containsExactly(new Attribution(SHARED, "carol", null));
    }

    @Test
    void theOnlyAddressLineWithoutAnAmountTakesTheRest() throws IOException {
        String csv = withCell(withoutNotes(export(ROWS, Edits.NONE)), 5, "amount", "0.4");

        assertThat(read(csv).addresses())
                .containsExactly(new Attribution(SHARED, "alice", 40_000_000L), new Attribution(SHARED, "bob", null));
    }

    @Test
    void aFileNeedsOnlyItsSheetLineAndItsEdits() throws IOException {
        String head = "line,restore,account,correction\nsheet," + RESTORE + "\n";

        assertThat(read(head + "account,,alice,1\n").accounts())
                .containsExactly(new AccountEdit("alice", 100_000_000, null));
        assertThatThrownBy(() -> read(head + "account,,alice,1\naccount,,alice,2\n"))
                .hasMessageContaining("line 4, column account: 'alice' repeats line 3");
        assertThatThrownBy(() -> read("line,account,correction\naccount,alice,1\n"))
                .hasMessageContaining("sheet line");
        for (String heading : List.of("corection", "correction (sat)")) {
            assertThatThrownBy(() -> read(head.replace("correction", heading)))
                    .hasMessageContaining("unknown column '" + heading);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void readsASheetThatIsLargerThanAnUpload() throws IOException {
        List<Row> rows = IntStream.range(0, 100_000)
                .mapToObj(i -> new Row("a".repeat(90) + i, 1_000_000 + i, 7, 0, 9, 9, 1_000_002 + i, 0))
                .toList();
        String csv = export(rows, EDITED);

        assertThat(csv.length()).isGreaterThan(CsvFile.MAX_BYTES);
        assertThat(read(csv)).isEqualTo(EDITED);
    }
}
