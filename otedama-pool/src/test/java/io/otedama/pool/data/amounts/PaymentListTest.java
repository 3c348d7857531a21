package io.otedama.pool.data.amounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.family.CoinFamilies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Payment lists as spreadsheets save them and as people type them. In the inputs, ALICE and BOB are placeholders for
 * addresses.
 */
class PaymentListTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path folder;

    private Map<String, Long> read(String text) throws IOException {
        Path list = Files.writeString(
                folder.resolve("list"), text.replace("ALICE", ALICE).replace("BOB", BOB));
        return PaidAmounts.parse(List.of("@" + list), "BTC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "address,amount,remarks\nALICE,1234.5,rig 1\nBOB,0.5,\"paid; late, by 3 days\"",
                "ALICE;1234.5;\nBOB;0.5;\n;;\n",
                "1234.5,ALICE\n0.5,BOB",
                "ALICE\t1.2345E+03\nBOB\t5E-01",
                "ALICE;1234,5\nBOB;0,5",
                "ALICE 1.234,50\nBOB=0,500",
                "ALICE,\"1234,5\"\nBOB,\"0,5\"",
                "ALICE,\"1,234.50\",late\nBOB,0.5",
                "ALICE;1\u00a0234,5\nBOB;0,5",
                "ALICE 1234.5 BTC\nBOB 0.5btc",
                "ALICE,\u20bf1234.5\nBOB,0.5 \u20bf",
                "ALICE,1234.5\nBOB,0.5\nTotal,1235.0",
                "ALICE,1234.5\nBOB,0.5\n,1235",
                "ALICE,1234.5\nSubtotal,1234.5\nBOB,0.5\nHall B total,0.5\nTotal,1235\nPrinted 2 May 2026 14:05\nPage 1 of 1",
                "Payments 2026\n\nNo.,Date,Address,Amount (BTC),Fee\n1,2026-01-02,ALICE,1234.5,0.1\n2,2026-01-02,BOB,0.5,0.1",
                "| address | amount |\n|---|---|\n| ALICE | 1234.5 |\n| BOB | 0.5 |",
                "ALICE,1234.5\nbcrt1qnobodyispaidanythinghere,0.00\nBOB,0.5",
                "account payable now\nALICE  1234.50000000  to be paid\nBOB  0.50000000  to be paid\nfarm 1  3.0  not an address"
            })
    void acceptsOrdinaryList(String text) throws IOException {
        assertThat(read(text)).isEqualTo(Map.of(ALICE, 123_450_000_000L, BOB, 50_000_000L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            value = {
                "'' -> names no miner -> Export it again",
                "address,amount -> names no miner -> Export it again",
                "ALICE,1/BOB,0,5 -> line 2 -> with a decimal point",
                "address,amount,remarks/BOB,1,5 -> line 2 -> with a decimal point",
                "ALICE;1,234 -> line 1 -> with a decimal point",
                "ALICE;1.234/BOB;0,5 -> line 1 -> with a decimal point",
                "ALICE;1.5;0.1 -> line 1 -> 'amount'",
                "ALICE;BOB;1.5 -> line 1 -> 'address'",
                "ALICE,1/BOB, -> line 2 -> ADDRESS=AMOUNT",
                "ALICE,-1.5 -> line 1 -> ADDRESS=AMOUNT",
                "ALICE,0.000000001 -> line 1 -> at most 8 decimals",
                "ALICE,1E+999999999 -> line 1 -> ADDRESS=AMOUNT",
                "ALICE 1.5 DOGE -> line 1 -> --coin",
                "ALICE,1.5 mBTC -> line 1 -> in BTC",
                "address,amount (USD)/ALICE,1.5 -> line 2 -> in BTC",
                "ALICE,1/ALICE,2 -> line 2 -> sum once",
                "ALICE,1/Subtotal,2/BOB,2 -> line 2 -> missing",
                "ALICE,1/Total,1.5 -> line 2 -> missing",
                "rig 1,ALICE,1/rig #2,BOB,0.5 -> line 2 -> double quotes"
            })
    void rejectsAmbiguousListWithLineAndRemedy(String text, String where, String remedy) {
        assertThatThrownBy(() -> read(text.replace('/', '\n')))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(where)
                .hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",,,", ";;", "\t\t", "\"\",\"\""})
    void dropsEmptyRows(String empty) {
        char delimiter = empty.length() == 2 ? empty.charAt(0) : ',';
        for (String first : List.of("a,1", "a,1,\"paid,\n\nlate\"")) {
            String rows = first.replace(',', delimiter) + "\n" + (empty + "\r\n").repeat(20_000) + "b,2\n";

            assertThat(TableRows.of(rows))
                    .extracting(TableRows.Row::line)
                    .containsExactly(1, (int) first.lines().count() + 20_001);
        }
    }

    /** Each of these names could be taken for a heading, a number, a unit or a total. */
    private static final List<String> NAMES = List.of(ALICE, "carol", "1042", "value-miner", "btc1", "bits", "btc");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NAME,1.5\ndave,2.5",
                "dave=2.5\nNAME=1.5",
                "```csv\nsep=;\nNAME;1.5\ndave;2.5\n```",
                "NAME 1.5\ndave 2.5",
                "account,amount\nNAME,1.5\naccount,amount\ndave,2.5",
                "NAME,1.5\naccount,amount\ndave,2.5",
                "NAME 1.5\naccount,amount\ndave,2.5",
                "Payments 2026\nExported:,2026-03-04\naccount,amount\nNAME,1.5\nSecond half\namount;account\n2.5;dave",
                "account,amount,date\nNAME,1.5,2026-03-04\ndave,2.5,2026-03-04\nTotal,4,",
                "No.,Customer,Amount,Note\n1,NAME,1.5,late\n2,dave,2.5,BOB",
                "name,account,amount\nCarol,NAME,1.5\nDave,dave,2.5\n,,4.0",
                "Konto;Betrag\nNAME;1,5\ndave;2,5",
                "March payouts\nNAME,1.5\ndave,2.5\nEnd of list"
            })
    void booksEveryRowWhateverItsName(String text) throws IOException {
        for (String name : NAMES) {
            assertThat(read(text.replace("NAME", name)))
                    .as(name)
                    .isEqualTo(Map.of(name, 150_000_000L, "dave", 250_000_000L));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"#VALUE!", "\"#VALUE!\"", "n/a", "2.5O", "2.5.", "", "pending"})
    void booksNothingIfARowHasNoAmount(String amount) {
        for (String name : NAMES) {
            for (String list : List.of(
                    "ROW\ndave,2.5", "BOB,2.5\nROW", "account,amount\nROW\ndave,2.5", "dave,1\nROW\naccount,amount")) {
                String text = list.replace("ROW", name + "," + amount);
                assertThatThrownBy(() -> read(text), text).hasMessageContaining("line ");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"#REF!,1.5", "#N/A,1.5", "rig one #2,carol,1.5", "carol n/a", "carol", "carol,1.5,late"})
    void aDamagedRowIsNeitherACommentNorATitle(String row) {
        assertThatThrownBy(() -> read(row + "\ndave,2.5")).hasMessageContaining("line 1");
    }

    @Test
    void aNameMayCarryTheAddressThatWasPaid() throws IOException {
        assertThat(read("account,amount\ncarol:ALICE,1.5")).containsOnlyKeys("carol:" + ALICE);
    }

    @Test
    void amountIsValidatedAgainstDecimalsOfItsCoin() throws IOException {
        CoinFamilies.load();
        assertThat(PaidAmounts.parse(List.of(ALICE + "=0.000000000001"), "XMR")).containsEntry(ALICE, 1L);
        Path list = Files.writeString(folder.resolve("list"), ALICE + ",0.0000000000001");
        for (String payee : List.of("@" + list, ALICE + "=0.0000000000001")) {
            assertThatThrownBy(() -> PaidAmounts.parse(List.of(payee), "XMR"))
                    .hasMessageContaining("at most 12 decimals");
        }
    }

    @Test
    void theNumberOfRowsIsLimited() {
        assertThat(TableRows.of("a\n".repeat(TableRows.MAX_ROWS))).hasSize(TableRows.MAX_ROWS);
        assertThatThrownBy(() -> read("a\n".repeat(TableRows.MAX_ROWS + 1)))
                .hasMessageContaining("more than 500000 rows")
                .hasMessageContaining("split the list");
    }

    @Test
    void theNumberOfCellsInARowIsLimited() throws IOException {
        String widest = "ALICE,1,\"paid\"\n" + ",".repeat(TableRows.MAX_CELLS - 1);

        assertThat(read(widest)).containsOnlyKeys(ALICE);
        assertThatThrownBy(() -> read(widest + ",")).hasMessageContaining("more than 16384 cells");
    }
}
