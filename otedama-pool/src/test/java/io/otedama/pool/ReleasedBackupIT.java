package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The continuous backups of release e75782bc4 are restored and continued. */
@Tag(Tags.SLOW)
class ReleasedBackupIT extends ReleasedDirectories {
    private static final String PLAIN = "plain";
    private static final String ENCRYPTED = "encrypted";
    private static final String COPY = "copy";

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, ENCRYPTED})
    void restoreGivesTheLedgerThatTheReleaseRestored(String backup) throws IOException {
        Path root = unpack(CONTINUOUS);
        ReleasedTranscript released = ReleasedTranscript.of(CONTINUOUS);

        assertThat(restore(root, backup, COPY)).startsWith(released.value("restore of " + backup));

        assertThat(ReleasedTranscript.run(root, "ledger verify --data " + COPY).get(0))
                .startsWith(released.value("ledger of " + backup));
    }

    /** Part of it is in the base, and the rest in the log. */
    @Test
    void activityLogIsRestoredInFull() throws IOException {
        Path root = unpack(CONTINUOUS);
        String log = "activity/1798639315587.log";

        restore(root, PLAIN, COPY);

        assertThat(root.resolve(COPY).resolve(log))
                .hasSameBinaryContentAs(root.resolve("pool").resolve(log));
    }

    /** The second restore reads a target to which both versions have written. */
    @ParameterizedTest
    @ValueSource(strings = {"pool", COPY})
    void originalOrRestoredPoolContinuesTheBackupAndPaysOnce(String data) throws IOException {
        try (ReleasedPools pools = new ReleasedPools(CONTINUOUS, directory)) {
            restore(pools.root, PLAIN, COPY);
            try (Otedama pool = pools.pplnsPool(data)
                    .backup(backup -> backup.to(pools.root.resolve(PLAIN)))
                    .start()) {
                pools.confirmPayments(pool);
                assertThat(pool.payouts().runNow().join().openPayments()).isZero();
            }

            assertThat(restore(pools.root, PLAIN, "second")).contains("complete=true");
            assertThat(balances(pools.root.resolve("second")))
                    .isEqualTo(balances(pools.released.value("ledger after the payment confirmed")));
        }
    }

    /** Returns the line that the command prints. */
    private static String restore(Path root, String backup, String data) {
        List<String> command = new ArrayList<>(List.of(
                "restore",
                root.resolve(backup).toString(),
                "--data",
                root.resolve(data).toString()));
        if (backup.equals(ENCRYPTED)) {
            command.addAll(List.of("--key", root.resolve("backup.key").toString()));
        }
        CommandRun run = CommandRun.of(command.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().get(0);
    }
}
