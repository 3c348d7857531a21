package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool resumes from its backup, whenever the backup was taken. */
@Tag(Tags.SLOW)
class BackupIT {
    @TempDir
    Path directory;

    private Path data;
    private Path target;
    private Path restored;

    @BeforeEach
    void setUpPaths() {
        data = directory.resolve("pool");
        target = directory.resolve("backups");
        restored = directory.resolve("restored");
    }

    private CommandRun backup() {
        return CommandRun.of("backup", target.toString(), "--data", data.toString());
    }

    private CommandRun restore() {
        return CommandRun.of("restore", target.toString(), "--data", restored.toString());
    }

    private static CommandRun ledger(String command, Path data) {
        CommandRun run = CommandRun.of("ledger", command, "--json", "--data", data.toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    private static long number(CommandRun run, String name) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Long.parseLong(run.out().get(0).replaceFirst(".* " + name + "=(\\d+).*", "$1"));
    }

    private void mineAndPay(int blocks) {
        List<String> arguments = QuickDemo.arguments(
                data, "--http", "off", "--payout", "pplns", "--maturity", "1", "--blocks", Integer.toString(blocks));
        CommandRun demo = CommandRun.of(arguments.toArray(String[]::new));
        assertThat(demo.exitCode()).as(demo.err()).isZero();
    }

    private static List<String> records(Path data) {
        return JournalCommandTest.journal("tail", data, "--from", "1").out();
    }

    @Test
    void poolBackedUpWhileMiningAndPayingResumesFromBackup() throws Exception {
        try (CommandThread pool = QuickDemo.start(data, "--http", "off", "--payout", "pplns", "--maturity", "1")) {
            pool.awaitErr("payment 1 sends");
            long first = number(backup(), "records");
            await().until(() -> number(backup(), "records") > first);
        }
        assertThat(restore().exitCode()).isZero();
        List<String> copied = records(restored);
        assertThat(records(data)).startsWith(copied.toArray(String[]::new));
        ledger("verify", restored);

        data = restored;
        mineAndPay(1);
        ledger("verify", restored);
        assertThat(records(restored)).hasSizeGreaterThan(copied.size()).startsWith(copied.toArray(String[]::new));
    }

    @Test
    void backupIsIncremental() throws IOException {
        mineAndPay(2);
        long files = number(backup(), "files");
        assertThat(number(backup(), "files")).isEqualTo(1).isLessThan(files);
        mineAndPay(1);
        long records = number(backup(), "records");

        assertThat(number(restore(), "records")).isEqualTo(records);
        assertThat(ledger("show", restored).out())
                .isEqualTo(ledger("show", data).out());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(restored.resolve("sv2-authority.key"))))
                .isEqualTo("rw-------");
        assertThat(DataDirectory.STORE.in(restored)).doesNotExist();
    }
}
