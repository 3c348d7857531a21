package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerStatementCommandTest {
    @TempDir
    Path data;

    @BeforeEach
    void fundTheReserve() {
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig"));
            journal.append(new CorrectionRecord().encode(bytes, 0, 150_000_000, "chain", "pool:reserve", "test"));
            journal.flush();
        }
    }

    private CommandRun statement(String from, String to) {
        return CommandRun.of(
                "ledger", "statement", "pool:reserve", "--from", from, "--to", to, "--data", data.toString());
    }

    @Test
    void statementShowsItsPeriod() {
        assertThat(statement("2026-12-01", "2026-12-31").out())
                .last()
                .isEqualTo("period: from=2026-12-01T00:00:00Z to=2027-01-01T00:00:00Z");
    }

    @Test
    void aCompactDateIsRejected() {
        CommandRun run = statement("20261201", "20261231");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("--from", "20261201", "YYYY-MM-DD");
    }

    @Test
    void reportIsTheSameWithAndWithoutAQueryStore() {
        String[] report = {"ledger", "report", "--month", "2026-12", "--data", data.toString()};
        List<String> replayed = CommandRun.of(report).out();
        assertThat(CommandRun.of("store", "rebuild", "--data", data.toString()).exitCode())
                .isZero();

        assertThat(CommandRun.of(report).out())
                .isEqualTo(replayed)
                .anyMatch(line -> line.matches("pool:reserve +1.50000000 .* 1.50000000 *"))
                .endsWith("period: from=2026-12-01T00:00:00Z to=2027-01-01T00:00:00Z");
    }

    @Test
    void aRunningPoolsStoreThatHasFallenBehindIsNotUsed() {
        assertThat(CommandRun.of("store", "rebuild", "--data", data.toString()).exitCode())
                .isZero();
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new CorrectionRecord().encode(bytes, 1, 50_000_000, "chain", "pool:reserve", "test"));
            journal.flush();

            CommandRun report = CommandRun.of("ledger", "report", "--month", "2026-12", "--data", data.toString());

            assertThat(report.out()).anyMatch(line -> line.matches("pool:reserve +2.00000000 .* 2.00000000 *"));
            assertThat(report.err()).contains("not up to date");
            assertThat(statement("2026-12-01", "2026-12-31").out())
                    .anyMatch(line -> line.matches("closing balance +2.00000000"));
        }
    }

    @Test
    void reportRejectsAnInvalidMonth() {
        CommandRun run = CommandRun.of("ledger", "report", "--month", "December", "--data", data.toString());

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("--month", "December", "YYYY-MM");
    }
}
