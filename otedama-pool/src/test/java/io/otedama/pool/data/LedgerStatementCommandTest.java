package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The statement, summary, withdraw and reverse commands on a stopped pool. */
class LedgerStatementCommandTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final Hash256 KEPT = Hash256.ofDisplay("11".repeat(32));
    private static final Hash256 LOST = Hash256.ofDisplay("22".repeat(32));
    private static final long DAY = 86_400_000;
    private static final long JANUARY_1 = Instant.parse("2024-01-01T12:00:00Z").toEpochMilli();

    @TempDir
    Path home;

    private Path data;

    /** Alice finds two blocks of one coin each, of which the pool takes 10 %. */
    @BeforeEach
    void aPoolWithALostBlock() {
        data = home.resolve("data");
        ByteBuffer bytes = LittleEndian.bytes(512);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord()
                    .encode(bytes, JANUARY_1, 1, Network.BITCOIN_REGTEST.genesis(), "rig")
                    .withNewestRules());
            journal.append(new ConfigRecord().encodeKeeping(bytes, JANUARY_1, "solo", "direct=no", 1_000, 0, ""));
            journal.append(WorkerRecord.of(JANUARY_1, 1, ALICE, ALICE));
            journal.append(block(bytes, 0, KEPT, Status.MATURE));
            journal.append(block(bytes, 1, LOST, Status.MATURE));
            journal.append(block(bytes, 2, LOST, Status.LOST));
            journal.flush();
        }
    }

    private static BlockRecord block(ByteBuffer bytes, int day, Hash256 hash, Status status) {
        return new BlockRecord().encode(bytes, JANUARY_1 + day * DAY, status, 7, hash, 1, 1, 0, 100_000_000, 0);
    }

    private CommandRun ledger(String words) {
        return CommandRun.of(("ledger " + words + " --data " + data).split(" "));
    }

    private JsonNode json(String words) throws IOException {
        CommandRun run = ledger(words + " --json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out().get(0));
    }

    @Test
    void aPeriodIncludesItsLastDayWithAndWithoutAStore() throws IOException {
        String day = "statement " + ALICE.toUpperCase(Locale.ROOT) + " --from 2024-01-02 --to 2024-01-02";
        JsonNode replayed = json(day);
        assertThat(CommandRun.of("store", "rebuild", "--data", data.toString()).exitCode())
                .isZero();

        assertThat(json(day)).isEqualTo(replayed);
        assertThat(replayed.path("opening").asLong()).isEqualTo(90_000_000);
        assertThat(replayed.path("closing").asLong()).isEqualTo(180_000_000);
        assertThat(ledger(day + " --csv").out()).hasSize(4).last().asString().contains("CLOSING,,1.80000000");
        assertThat(ledger("statement " + ALICE + " --from 1/2/24").exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(ledger("statement nobody").exitCode()).isEqualTo(ExitCode.CONFIGURATION);
    }

    @Test
    void statementsFollowAReversalACorrectionAndARestore() throws IOException {
        assertThat(json("reverse " + LOST + " --reason reorg --dry-run")
                        .path("record")
                        .isNull())
                .isTrue();
        assertThat(json("reverse " + LOST + " --reason reorg").path("reversed").asLong())
                .isEqualTo(90_000_000);
        assertThat(ledger("reverse " + LOST + " --reason again").exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(ledger("reverse " + KEPT + " --reason wrong").exitCode()).isEqualTo(ExitCode.FAILURE);
        json("correct --from pool:fee --to " + ALICE + " --amount 5 --reason goodwill");
        String backups = home.resolve("backups").toString();
        assertThat(CommandRun.of("backup", backups, "--data", data.toString()).exitCode())
                .isZero();
        json("correct --from pool:fee --to " + ALICE + " --amount 6 --reason forgotten");
        data = home.resolve("restored");
        assertThat(CommandRun.of("restore", backups, "--data", data.toString()).exitCode())
                .isZero();

        JsonNode statement = json("statement " + ALICE);

        assertThat(statement.path("opening").asLong()).isZero();
        assertThat(statement.path("corrections").asLong()).isEqualTo(5 - 90_000_000);
        assertThat(statement.path("closing").asLong())
                .isEqualTo(json("show " + ALICE).path("payable").asLong());
        assertThat(ledger("verify").exitCode()).isZero();
    }

    @Test
    void onlyThePoolsOwnMoneyCanBeWithdrawn() throws IOException {
        assertThat(ledger("withdraw --amount 15000000 --reason rent").out())
                .containsExactly("withdrawal: account=pool:fee amount=15000000 balance=5000000 record=7");
        assertThat(ledger("withdraw --amount 5000001 --reason rent").exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(ledger("withdraw --amount 1 --reason rent --from " + ALICE).exitCode())
                .isEqualTo(ExitCode.CONFIGURATION);

        JsonNode summary = json("summary");
        assertThat(summary.path("feesEarned").asLong()).isEqualTo(20_000_000);
        assertThat(summary.path("withdrawn").asLong()).isEqualTo(15_000_000);
        assertThat(summary.path("owed").asLong()).isEqualTo(180_000_000);
        assertThat(summary.path("wallet").isNull()).isTrue();
    }
}
