package io.otedama.pool.data.payout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.amounts.PaidAmounts;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.RecordView;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records manual payments in the ledger of a stopped pool. */
class PayoutPaidCommandTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String CAROL = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String TRANSACTION = "1f".repeat(32);

    @TempDir
    Path data;

    /** Credits Alice and Bob with 1.5 coins each, in both the pool's own coin and a merge-mined one. */
    @BeforeEach
    void creditMiners() {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = openJournal()) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig"));
            for (String miner : List.of(ALICE, BOB)) {
                CorrectionRecord debt = new CorrectionRecord().encode(bytes, 0, 150_000_000, "chain", miner, "test");
                journal.append(MergedRecord.of("namecoin", debt));
                journal.append(debt);
            }
            journal.flush();
        }
    }

    private FileJournal openJournal() {
        return FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults());
    }

    private CommandRun run(String... arguments) {
        return new DataCommands(data).run(arguments);
    }

    private String balance(String miner) throws Exception {
        return balance(run("ledger", "show", miner, "--json"));
    }

    /** Returns the payable and the paid amount, separated by a space. */
    private static String balance(CommandRun show) throws Exception {
        JsonNode balance = new ObjectMapper().readTree(show.out().get(0));
        return balance.path("payable").asLong() + " " + balance.path("paid").asLong();
    }

    @Test
    void recordedPaymentReducesPayableBalance() throws Exception {
        Path list = Files.write(
                data.resolve("list.txt"), List.of("\ufeff" + ALICE.toUpperCase(Locale.ROOT) + "=1.5", BOB + "=.5"));
        CommandRun paid = run("payout", "paid", TRANSACTION, "@" + list);
        assertThat(paid.out()).as(paid.err()).containsExactly("payout: paid=" + TRANSACTION);
        assertThat(balance(ALICE)).isEqualTo("0 150000000");
        assertThat(balance(BOB)).isEqualTo("100000000 50000000");
        assertThat(run("payout", "status").out()).last().isEqualTo("confirmed: 1");
        assertThat(run("ledger", "verify").exitCode()).isZero();

        CommandRun again = run("payout", "paid", TRANSACTION, BOB + "=0.5");
        assertThat(again.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(again.err()).contains("is in the journal already");
        assertThat(balance(BOB)).isEqualTo("100000000 50000000");
    }

    @Test
    void thePoolsOwnHoldStopsThePlanButNotTheBookingOfPayments() {
        try (FileJournal journal = openJournal()) {
            journal.append(PaymentNoteRecord.payoutsHeld(0, "[pool] a second main pool runs"));
            journal.flush();
        }

        CommandRun plan = run("payout", "plan");
        assertThat(plan.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(plan.err()).contains("a second main pool", "payout release");
        assertThat(run("payout", "paid", TRANSACTION, BOB + "=0.5").exitCode()).isZero();

        run("payout", "release");
        assertThat(run("payout", "plan").exitCode()).isZero();
    }

    @Test
    void thePlanWaitsForTheCheckOfARestoredBackup() {
        append(FundsRecord.runCut(0));
        for (CommandRun plan : List.of(run("payout", "plan"), run("payout", "plan", "--coin", "nmc"))) {
            assertThat(plan.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(plan.err()).contains("restored from a backup");
            assertThat(plan.out()).isEmpty();
        }

        append(FundsRecord.cutRunsChecked(0));
        assertThat(run("payout", "plan").exitCode()).isZero();
        CommandRun merged = run("payout", "plan", "--coin", "nmc");
        assertThat(merged.exitCode()).as("a removed coin is never checked").isZero();
        assertThat(merged.err()).contains("has not checked");
    }

    @Test
    void thePlanWarnsOfABackupThatLacksAPaymentOfTheWallet() {
        append(new BootRecord()
                .encode(LittleEndian.bytes(256), 0, 2, Network.BITCOIN_REGTEST.genesis(), "test")
                .withNewestRules());
        append(new ConfigRecord().encodeKeeping(LittleEndian.bytes(256), 0, "pplns", "", 0, 0, ""));
        append(FundsRecord.runCut(0));
        append(PaymentNoteRecord.logCut(0));
        assertThat(run("payout", "plan").err()).contains("old copy", "ledger reconcile");

        append(PaymentNoteRecord.reconciled(0));
        assertThat(run("payout", "plan").err()).doesNotContain("old copy");
    }

    private void append(RecordView record) {
        try (FileJournal journal = openJournal()) {
            journal.append(record);
            journal.flush();
        }
    }

    /** The portions of this fee would round the other way if they were computed from the amounts received. */
    @Test
    void aDeductedFeeIsDebitedToo() throws Exception {
        CommandRun paid = run(
                "payout", "paid", TRANSACTION, ALICE + "=1.49999998", BOB + "=1.49999999", "--deducted-fee=0.00000003");

        assertThat(paid.exitCode()).as(paid.err()).isZero();
        assertThat(balance(ALICE)).isEqualTo("0 149999998");
        assertThat(balance(BOB)).isEqualTo("0 149999999");
        assertThat(run("ledger", "verify").exitCode()).isZero();
    }

    @Test
    void aDeductedFeeIsSharedInProportion() throws Exception {
        run("payout", "paid", TRANSACTION, ALICE + "=0.9", BOB + "=0.3", "--deducted-fee=0.04");

        assertThat(balance(ALICE)).isEqualTo("57000000 90000000");
        assertThat(balance(BOB)).isEqualTo("119000000 30000000");
    }

    @Test
    void amountsMayHaveTheirTicker() throws Exception {
        assertThat(run("payout", "paid", TRANSACTION, ALICE + "=0.9", "LTC").exitCode())
                .isEqualTo(ExitCode.CONFIGURATION);

        run("payout", "paid", TRANSACTION, ALICE + "=0.9", "BTC", BOB + "=0.3btc", "--deducted-fee", "0.04", "BTC");

        assertThat(balance(ALICE)).isEqualTo("57000000 90000000");
        assertThat(balance(BOB)).isEqualTo("119000000 30000000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "much", "0.01 LTC", "", "0.000000001", "2000"})
    void invalidDeductedFeeRecordsNothing(String fee) throws Exception {
        CommandRun paid = run("payout", "paid", TRANSACTION, ALICE + "=0.9", "--deducted-fee=" + fee);

        assertThat(paid.exitCode()).isNotZero();
        assertThat(paid.err()).contains("in coins");
        assertThat(balance(ALICE)).isEqualTo("150000000 0");
    }

    @Test
    void anAmountInTheWrongUnitIsExplained() {
        assertThat(run("payout", "paid", TRANSACTION, ALICE + "=0.9", "--deducted-fee=0.000000001")
                        .err())
                .contains("at most 8 decimals");
        assertThat(run("payout", "plan", "--thresholds", ALICE + "=0.1").err())
                .contains("Write coins with their ticker");
    }

    /** Uses the formats in which editors, spreadsheets and Windows save lists. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s,1.5\r\n%s,0.5\r\n",
                "%s\t1.5\n%s\t.5\n\n",
                "%s = 1.5\n  %s  =  0.5  # by hand\n",
                "address;amount\n%s;1.5\n%s;0.5",
                "\"Address\",\"Amount\"\n\"%s\",\"1.50000000\"\n\"%s\",\"0.50000000\"\n",
                "%s=1.5 %s=0.5"
            })
    void acceptsListInUtf8AndUtf16(String text) throws Exception {
        byte[] utf16 = ("\ufeff" + text.formatted(ALICE, BOB)).getBytes(StandardCharsets.UTF_16LE);
        Path plain = Files.writeString(data.resolve("list.csv"), text.formatted(ALICE, BOB));
        Map<String, Long> expected = Map.of(ALICE, 150_000_000L, BOB, 50_000_000L);
        assertThat(PaidAmounts.parse(List.of("@" + plain), "BTC")).isEqualTo(expected);
        assertThat(PaidAmounts.parse(List.of("@" + Files.write(plain, utf16)), "BTC"))
                .isEqualTo(expected);
    }

    @Test
    void unparsableListGetsOneMessageWithExpectedFormat() throws Exception {
        Path list = data.resolve("list.txt");
        for (String text : List.of(ALICE + ",1,5\n" + BOB + ",0,5\n", ALICE + " 1\n" + BOB + ";1.5;0.5\n")) {
            Files.writeString(list, text);
            CommandRun wrong = run("payout", "paid", TRANSACTION, "@" + list);
            assertThat(wrong.err()).contains("1 problem:", "a line ADDRESS=AMOUNT for each miner");
        }
        Files.write(list, (ALICE + "=1\n").getBytes(StandardCharsets.UTF_16BE));
        assertThat(run("payout", "paid", TRANSACTION, "@" + list).err()).contains("1 problem:", "Save it as text");
        assertThat(balance(ALICE)).isEqualTo("150000000 0");
    }

    /** A miner that the plan omits is not recorded as paid. */
    @ParameterizedTest
    @ValueSource(strings = {"--threshold=1000", "--json"})
    void acceptsOutputOfPayoutPlanAsList(String form) throws Exception {
        CommandRun plan = run("payout", "plan", "--thresholds", BOB + "=200000000", form);
        CommandRun paid = run("payout", "paid", TRANSACTION, "@" + Files.write(data.resolve("plan"), plan.out()));
        assertThat(paid.err()).contains("booked 1.50000000 for 1 miners");
        assertThat(balance(ALICE)).isEqualTo("0 150000000");
        assertThat(balance(BOB)).isEqualTo("150000000 0");
    }

    @Test
    void listOfAnotherCoinRequiresCoinOption() throws Exception {
        Path list = Files.writeString(data.resolve("list"), ALICE + " 1 NMC");
        assertThat(run("payout", "paid", TRANSACTION, "@" + list).err()).contains("line 1", "--coin");
        assertThat(run("payout", "paid", TRANSACTION, "@" + list, "--coin", "NMC")
                        .exitCode())
                .isZero();
    }

    @Test
    void mergedCoinHasItsOwnLedger() throws Exception {
        CommandRun paid = run("payout", "paid", TRANSACTION, ALICE + "=0.25", "--coin", "NMC", "--json");
        assertThat(paid.out()).as(paid.err()).containsExactly("{\"paid\":\"" + TRANSACTION + "\"}");
        assertThat(balance(run("ledger", "show", ALICE, "--json", "--coin", "nmc")))
                .isEqualTo("125000000 25000000");
        assertThat(balance(ALICE)).isEqualTo("150000000 0");
        assertThat(run("ledger", "verify").exitCode()).isZero();
    }

    @Test
    void rejectsOverpaymentInvalidInputAndRunningPool() throws Exception {
        CommandRun tooMuch = run("payout", "paid", TRANSACTION, ALICE + "=1.50000001", BOB + "=1");
        assertThat(tooMuch.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(tooMuch.err()).contains("nothing was booked: " + ALICE + " is owed 1.50000000, not 1.50000001.");
        assertThat(balance(BOB)).isEqualTo("150000000 0");

        assertThat(run("payout", "paid", TRANSACTION, "nobody=1").err()).contains("there is no account nobody.");

        CommandRun wrong = run("payout", "paid", TRANSACTION, ALICE, ALICE + "=0,5", BOB + "=1", BOB + "=1");
        assertThat(wrong.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(wrong.err())
                .contains("3 problems", ALICE + ": names no miner", "=0,5: names no miner", "Write their sum once");
        assertThat(run("payout", "paid", TRANSACTION, "@no.txt").err()).contains("@no.txt: cannot be read as a list");
        assertThat(run("payout", "paid", "all", ALICE + "=1").err()).contains("'all' is not a transaction id");
        try (FileJournal pool = openJournal()) {
            assertThat(pool.durableSequence()).isEqualTo(5);
            CommandRun rejected = run("payout", "paid", TRANSACTION, ALICE + "=1");
            assertThat(rejected.exitCode()).isEqualTo(ExitCode.UNREADABLE);
            assertThat(rejected.err())
                    .contains("is in use: no pool took the request", "POST /api/v1/admin/payout/paid");
        }
    }

    /** With every delimiter and line ending, the text of a note is never parsed as a row and never hides one. */
    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|"})
    void aQuotedCellWithLineBreaksIsOneCell(String delimiter) throws Exception {
        List<String> notes = List.of(
                "next time to\n" + CAROL + " 0.2",
                "next time to\r\n" + CAROL + delimiter + "0.2\r\n",
                "\n\n# 5\"\" rig, \u201cnew; one\n" + CAROL + "=0.2",
                "total\r" + CAROL + ",0.2,x\r" + CAROL + ";0.2;x");
        for (String note : notes) {
            for (String end : List.of("\n", "\r\n")) {
                String cell = '"' + note + '"';
                String text = String.join(delimiter, "\"name of\nthe miner\"", "address", "amount", "note")
                        + end
                        + String.join(delimiter, cell, ALICE, "1.5", cell)
                        + end
                        + String.join(delimiter, "Bob", BOB, "0.5", cell)
                        + end;
                Path list = Files.writeString(data.resolve("list.csv"), text);

                assertThat(PaidAmounts.parse(List.of("@" + list), "BTC"))
                        .as(text)
                        .isEqualTo(Map.of(ALICE, 150_000_000L, BOB, 50_000_000L));
            }
        }
    }

    @Test
    void unclosedQuoteRecordsNothingAndReportsItsLine() throws Exception {
        Path list = Files.writeString(
                data.resolve("list.csv"),
                "address,amount,note\n" + ALICE + ",1,\"two\nlines\"\n" + BOB + ",1,\"cut off\n" + CAROL + ",1,\n");

        CommandRun paid = run("payout", "paid", TRANSACTION, "@" + list);

        assertThat(paid.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(paid.err()).contains("line 4", "quote");
        assertThat(balance(ALICE)).isEqualTo("150000000 0");
    }
}
