package io.otedama.gateway.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of accounts as people keep them. A slash ends a line, and HEAD, ACME, BERG and COLE are the lines of the clean file. */
class KeptFilesTest {
    private static final String ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private static AccountImport read(String text) {
        return read(text, UTF_8);
    }

    private static AccountImport read(String text, Charset charset) {
        String file = text.replace("HEAD", "name,fee,pay to,opening balance (BTC)")
                .replace("ACME", "acme,2%,ADDRESS,0.25")
                .replace("BERG", "berg,3.5%,,0.04")
                .replace("COLE", "cole,,,1.5")
                .replace("ADDRESS", ADDRESS)
                .replace('/', '\n');
        return new AccountImport("file", file.getBytes(charset), "BTC");
    }

    private static List<?> content(AccountImport file) {
        return file.action().rows().stream()
                .map(row -> Arrays.<Object>asList(row.name(), row.edits(), row.openingBalance()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Customers//HEAD/ACME/BERG/COLE | line 1 'Customers'
            Northwind; Oslo; Norway/#draft/As of Jan 2, 2027/HEAD/ACME/BERG/COLE | line 3 'As of
            Account,Northwind/Exported,2027-01-02/Default fee:,2%/HEAD/ACME/BERG/COLE | line 1 'Account Northwind'
            "Our/customers",,,/,,Payout,/HEAD/ACME/BERG/COLE | line 3 'Payout'
            Oslo, Norway/name;fee;pay to;opening balance/acme;2%;ADDRESS;0,25/berg;3,5%;;0,04/cole;;;1,5/Summe;;;1,79 | line 6 'Summe
            HEAD/ACME/BERG/COLE/total,,,1.79 | line 5 'total 1.79'
            HEAD/ACME/BERG/COLE/TOTAL (3 customers):,2.1%,-,1.79000000 BTC | line 5
            HEAD/ACME/BERG/COLE/,,Total,1.7900000000000003 | line 5
            HEAD/ACME/BERG/COLE/,,,1.79 | line 5
            HEAD/Total,,,1.79/ACME/BERG/COLE/Average,2.75%,,0.6 | line 6 'Average
            HEAD/Hall A/ACME/BERG/Hall A total,,,0.29//Hall B,,,/HEAD/COLE/Subtotal,,,1.5/Grand total,,,1.79 | line 10 'Subtotal
            HEAD/ACME/BERG/COLE/Sum,,,1.79/Northwind/Exported,2027-01-02/Page 1 of 1 | line 6 'Northwind'
            HEAD/ACME/BERG/COLE/Confidential/# end of file/Prepared by,Jane/BTC price:,95000 | comments are skipped: line 6
            HEAD,Payment notes,Hashrate (TH)/ACME,3%,200.5/BERG,0.5/COLE | ignored: Payment notes, Hashrate
            name,fee,pay to,opening balance/,%,,(sats)/acme,2,ADDRESS,25000000/berg,3.5,,4000000/cole,,,150000000 | Line 2 is read as the units
            HEAD/Unit,in %,address,BTC/ACME/BERG/COLE | Line 2 is read as the units
            Customers/#,HEAD/1,ACME/2,BERG/3,COLE/Total,,,,1.79 | ignored: #
            Customers/#,name,fee/HEAD/ACME/BERG/COLE | line 1 'Customers'
            Printed,02-Jan-2027/HEAD/ACME/BERG/COLE/----,----,,====/Total,,,1.79 | line 1 'Printed
            Übersicht/HEAD/ACME/BERG/COLE/Insgesamt,,,1.79/Durchschnitt,,,0.6/Anzahl,,,3 | line 1 'Übersicht'
            HEAD/ACME,moved in May/BERG/COLE | column 5 (no heading)
            HEAD/Acme,2%,ADDRESS,0.25/BERG/COLE | lower case: Acme
            x/name,fee,pay to,opening balance (sats)/acme,2%,ADDRESS,"25,000,000"/berg,3.5%,,4000000 sat/cole,,,1.5 BTC/Total,,,179000000 | line 6
            """)
    void giveTheCleanResultAndSayWhatWasSkipped(String text, String warning) {
        AccountImport file = read(text);

        assertThat(content(file)).isEqualTo(content(read("HEAD/ACME/BERG/COLE")));
        assertThat(file.warnings().toString()).contains(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HEAD/ACME/BERG/Total,,,0.3 | add up to 0.29
            HEAD/ACME/BERG/COLE/Total,,,1.79000001 | looks like a total
            HEAD/ACME/Subtotal,,,0.04/BERG/Total,,,0.29 | line 3
            HEAD/ACME/BERG/,,,0.04 | looks like a total
            HEAD/ACME/BERG/Total,1% | column fee: looks like a total
            HEAD/ACME/BERG/Total,pool,,0.29 | looks like the sum
            HEAD/ACME/BERG/Owed,,,0.29 | line 4: has only the sum of the rows above
            HEAD/,,,mBTC/ACME/BERG | line 2: has the unit 'mBTC'
            name,opening balance/,USD/acme,0.25 | Write them in BTC
            HEAD/Norway/ACME/BERG/Sweden/COLE | a name or a caption
            ACME/HEAD/BERG | line 1: looks like data
            HEAD/ACME//Norway/BERG | a name or a caption
            Customers/customer,fee/acme,2% | line 2 has no column name
            Customers/name,comission/acme,2% | line 2 has the unknown column
            company,name/Acme, Inc,acme | without a heading
            HEAD/Total,,,0 | only text or totals
            name,opening balance (sats)/acme,0.25 | such as 0.005 BTC
            name,opening balance (USD)/acme,25000 | Write them in BTC
            """)
    void areRejectedIfAmbiguous(String text, String message) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HEAD/ACME/total,2% | total
            HEAD/ACME/Total,2%,ADDRESS,0.25 | total
            HEAD/ACME/Total-Energy,,,0.25 | total-energy
            name,version,opening balance/acme,,0.5/sum,1,0.5 | sum
            name/acme/name | name
            name,notes/acme/account,fee | account
            HEAD,notes/ACME/NOVA,,,,total agreed | nova
            HEAD/ACME/Nova | nova
            HEAD/ACME/Nova Ltd,,,0.25 | Nova Ltd
            name/acme/Nova Ltd | Nova Ltd
            name/acme/01-Mar | 01-Mar
            name/acme//ADDRESSx | ADDRESSx
            """)
    void loseNoRowThatMayBeACustomer(String text, String name) {
        assertThat(read(text).action().rows())
                .map(row -> row.name())
                .containsExactly("acme", name.replace("ADDRESS", ADDRESS));
    }

    @Test
    void aTitleHasALimit() {
        assertThat(content(read("A title/".repeat(50) + "HEAD/ACME"))).hasSize(1);
        assertThatThrownBy(() -> read("A title/".repeat(51) + "HEAD/ACME")).hasMessageContaining("no column name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"juno", "marathon", "may", "marathon2", "nova-1", "decker01"})
    void aNameThatIsNoDateIsExportedAsItIs(String name) {
        assertThat(SpreadsheetText.escape(name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "GBK"})
    void aChineseSheetGivesTheCleanResult(String charset) {
        AccountImport file = read(
                "客户名单/日期,2027年1月2日/name,fee,pay to,opening balance（BTC）,备注/一号厂房：/ACME,0.5/BERG/COLE/合 计：,,,1.79/制表人：张三,审核：李四",
                Charset.forName(charset));

        assertThat(content(file)).isEqualTo(content(read("HEAD/ACME/BERG/COLE")));
        assertThat(file.warnings().toString()).contains("客户名单", "备注");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Acme,,,0.1/Berg,,,0.2/Cole,,,0.3",
                "ACME/BERG/cole,,,0.29",
                "ACME/BERG/Cole,1%,,0.29",
                "Acme/BERG/Cole"
            })
    void aCustomerThatLooksLikeTheOthersIsNoTotalOrCaption(String rows) {
        assertThat(content(read("HEAD/" + rows))).hasSize(3);
    }
}
