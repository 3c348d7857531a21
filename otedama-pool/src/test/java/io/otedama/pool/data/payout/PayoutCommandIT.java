package io.otedama.pool.data.payout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.spi.BootRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Payments made by the {@code payout} commands while the pool is stopped. */
@Timeout(300)
@Tag(Tags.SLOW)
class PayoutCommandIT {
    private static final int MAX_DEMOS = 10;

    @TempDir
    Path data;

    @Test
    void stoppedDemoPaysItsDebtsExactlyOnce() throws Exception {
        long owed = 0;
        for (int demos = 0; demos < MAX_DEMOS && owed == 0; demos++) {
            demo(8); // The demo may have paid everything itself.
            owed = payout("plan", "--threshold", "1").path("total").asLong();
        }
        assertThat(owed).isPositive();

        JsonNode run = payout("run", "--threshold", "1");
        assertThat(run.path("state").asText()).isEqualTo("idle");
        assertThat(run.path("amount").asLong()).isEqualTo(owed);
        assertThat(payout("plan", "--threshold", "1").path("total").asLong()).isZero();
        long pending = 0;
        for (JsonNode payment : payout("status").path("open")) {
            pending += payment.path("amount").asLong();
        }
        assertThat(command("payout", "plan").err())
                .contains("not listed: " + Amount.toCoins(pending) + " in pending payments");
        JsonNode again = payout("run", "--threshold", "1");
        assertThat(again.path("payments").asInt()).isZero();
        assertThat(again.path("open").asInt()).isPositive();

        long before = payout("status").path("confirmed").asLong();
        long confirmed = before;
        for (int demos = 0; demos < MAX_DEMOS && confirmed == before; demos++) {
            demo(4); // The payment is rebroadcast and included in a block.
            // This run or the next one detects the confirmation.
            confirmed = payout("status").path("confirmed").asLong();
        }
        assertThat(confirmed).isGreaterThan(before);
        assertThat(command("ledger", "verify").exitCode()).isZero();
    }

    private void demo(int blocks) {
        demo("pplns:fee=100", blocks);
    }

    private void demo(String payout, int blocks) {
        CommandRun run = CommandRun.of(
                QuickDemo.arguments(data, "--payout", payout, "--maturity", "2", "--blocks", Integer.toString(blocks))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private JsonNode payout(String command, String... more) throws IOException {
        return new DataCommands(data).payout(command, more);
    }

    private CommandRun command(String... arguments) {
        return new DataCommands(data).run(arguments);
    }

    @Test
    void walletDoesNotPayWhileUnrecordedCoinbaseMayHavePaid() throws Exception {
        demo("solo:fee=100", 2);
        Path claimFile = DataDirectory.BLOCKS.in(data).resolve("9-" + "ab".repeat(32) + ".block.claim");
        Files.writeString(claimFile, "");
        CommandRun run = command("payout", "run");
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).contains("Start the pool once");
        Files.delete(claimFile);
        assertThat(command("payout", "run").exitCode()).isZero();
    }

    @Test
    void payoutRunIsRejectedIfTheRunningPoolTakesNoRequests() throws Exception {
        try (FileJournal running = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            running.append(new BootRecord()
                    .encode(LittleEndian.bytes(1_024), 0, 1, Network.BITCOIN_REGTEST.genesis(), "otedama"));
            running.flush();
            CommandRun run = command("payout", "run");
            assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
            assertThat(run.err()).contains("in use: no pool took the request", "POST /api/v1/admin/payout/approve");
            assertThat(running.durableSequence()).isOne();
        }
    }

    @Test
    void reportsInvalidArgumentsAndMissingJournal() throws Exception {
        assertThat(command("payout", "run").err()).contains("--data", "there is no journal");
        Files.createDirectories(DataDirectory.JOURNAL.in(data));
        CommandRun run = command("payout", "run", "--threshold", "0");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("--wallet", "is missing");
        run = command(
                "payout", "run", "--threshold", "0", "--wallet", "http://u:p@" + ClosedPort.address() + "/wallet/w");
        assertThat(run.err()).contains("--threshold", "is 0");
        run = command("payout", "run", "--wallet", "http://u:p@" + ClosedPort.address() + "/wallet/w");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(run.err()).contains("the journal is empty");
    }

    @Test
    void cannotCancelUnknownPayment() {
        demo(2);
        CommandRun run = command("payout", "cancel", "7");
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).contains("there is no open payment 7");
    }
}
