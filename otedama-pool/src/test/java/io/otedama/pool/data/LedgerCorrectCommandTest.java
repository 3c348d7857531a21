package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves funds with {@code ledger correct} in the data directory of a stopped pool. */
class LedgerCorrectCommandTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";

    @TempDir
    Path data;

    @BeforeEach
    void fundTheReserve() {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = openJournal()) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig"));
            journal.append(new CorrectionRecord().encode(bytes, 0, 150_000_000, "chain", "pool:reserve", "test"));
            journal.flush();
        }
    }

    private FileJournal openJournal() {
        return FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults());
    }

    private CommandRun correct(String from, String... more) {
        List<String> args = new ArrayList<>(List.of("ledger", "correct", "--data", data.toString(), "--from", from));
        args.addAll(List.of("--to", ALICE, "--reason", "found by the audit"));
        args.addAll(Arrays.asList(more));
        return CommandRun.of(args.toArray(String[]::new));
    }

    private JsonNode reserve() throws Exception {
        CommandRun show = CommandRun.of("ledger", "show", "pool:reserve", "--json", "--data", data.toString());
        return new ObjectMapper().readTree(show.out().get(0)).path("payable");
    }

    @Test
    void dryRunPreviewsTheCorrection() throws Exception {
        CommandRun dry = correct("pool:reserve", "--amount", "50000000", "--dry-run");
        assertThat(dry.exitCode()).as(dry.err()).isZero();
        assertThat(dry.out())
                .containsExactly(
                        "account                                           before       after    immature",
                        "pool:reserve                                  1.50000000  1.00000000  0.00000000",
                        ALICE + "  0.00000000  0.50000000  0.00000000",
                        "correction: amount=50000000 record=none alreadyPaid=0");
        assertThat(reserve().asLong()).isEqualTo(150_000_000);

        CommandRun done = correct("pool:reserve", "--amount", "50000000");
        assertThat(done.out()).startsWith(dry.out().subList(0, 3).toArray(String[]::new));
        assertThat(done.out().get(3)).isEqualTo("correction: amount=50000000 record=3 alreadyPaid=0");
        assertThat(reserve().asLong()).isEqualTo(100_000_000);
        assertThat(CommandRun.of("ledger", "verify", "--data", data.toString()).exitCode())
                .isZero();
        assertThat(CommandRun.of("journal", "tail", "--data", data.toString(), "--json")
                        .out())
                .last()
                .asString()
                .contains("CORRECTION", "found by the audit");
    }

    @Test
    void reportsInvalidAndExcessiveAmounts() {
        CommandRun wrong = correct(ALICE, "--amount", "0");
        assertThat(wrong.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(wrong.err()).contains("--amount: is 0.");

        CommandRun tooMuch = correct("pool:reserve", "--amount", "150000001");
        assertThat(tooMuch.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(tooMuch.err()).contains("pool:reserve has 1.5 BTC that can be moved, not 1.50000001 BTC");
    }

    @Test
    void onlyADryRunWorksWhileAnotherCommandHoldsTheJournal() {
        try (FileJournal pool = openJournal()) {
            assertThat(pool.durableSequence()).isEqualTo(2);
            assertThat(correct("pool:reserve", "--dry-run").exitCode()).isZero();
            CommandRun rejected = correct("pool:reserve");
            assertThat(rejected.exitCode()).isEqualTo(ExitCode.UNREADABLE);
            assertThat(rejected.err()).contains("is in use", "POST /api/v1/admin/ledger/correct");
        }
    }

    @Test
    void amountMayHaveAUnitWithOrWithoutQuotes() {
        for (String words : List.of(
                "--amount|0.5 BTC",
                "--amount|0.5|BTC",
                "--amount=0,5|btc",
                "--amount|.5BTC",
                "--amount|50000000|sats")) {
            assertThat(correct("pool:reserve", (words + "|--dry-run").split("\\|"))
                            .out())
                    .as(words)
                    .contains("correction: amount=50000000 record=none alreadyPaid=0");
        }
    }

    @Test
    void doubtfulAmountIsRejected() {
        for (String amount : List.of("0.5 LTC", "1,500 BTC", "0.000000001 BTC", "1e30 BTC", "-1 BTC", "1 mBTC")) {
            CommandRun rejected = correct("pool:reserve", "--amount=" + amount);
            assertThat(rejected.exitCode()).as(amount).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(rejected.err()).contains("--amount");
        }
    }

    @Test
    void fractionWithoutATickerIsRejected() {
        assertThat(correct("pool:reserve", "--amount", "0.5").err()).contains("Write coins with their ticker");
    }
}
