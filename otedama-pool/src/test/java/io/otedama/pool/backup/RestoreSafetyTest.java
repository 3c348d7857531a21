package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.internal.LittleEndian;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TargetRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore states its gap, gets past damage that affects no balance, and destroys nothing. */
@Timeout(300)
class RestoreSafetyTest {
    private static final String BLOCK = "blocks/7-" + "ab".repeat(32) + ".block";

    @TempDir
    Path directory;

    private Path target;
    private Path data;
    private Path copy;

    @BeforeEach
    void createTarget() throws IOException {
        target = Files.createDirectory(directory.resolve("target"));
        data = directory.resolve("data");
        copy = directory.resolve("copy");
    }

    private static void create(Path root, String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), file);
    }

    private void backUp(Duration age, String... files) throws IOException {
        for (String file : files) {
            create(data, file);
        }
        try (JournalWriter writer = new JournalWriter(data, target, null).start(false)) {
            long time = PoolClock.system().epochMillis() - age.toMillis();
            writer.journal.append(new TargetRecord().encode(LittleEndian.bytes(TargetRecord.BYTES), time, 1));
            writer.appendAndBackUp(0);
        }
    }

    private void damage(String... paths) throws IOException {
        try (BackupStore store = new BackupStore(new ObservedTarget(target), null)) {
            for (Base.File file : store.base(store.baseNames().get(0)).files()) {
                if (List.of(paths).contains(file.path())) {
                    flipBit(target.resolve(Base.CHUNK_FOLDER + file.chunks().get(0)));
                }
            }
        }
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
    }

    private CommandRun restore(String... options) {
        return CommandRun.of(
                Stream.concat(Stream.of("restore", target.toString(), "--data=" + copy), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void assertRun(CommandRun run, int exitCode, String... messages) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        assertThat(run.err()).contains(messages);
    }

    @Test
    void currentBackupPassesWithItsAge() throws IOException {
        backUp(Duration.ofMinutes(5));

        assertRun(restore("--verify"), ExitCode.OK, "minutes old", "can be restored");
        assertThat(restore().out()).singleElement().asString().endsWith("complete=true");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void staleBackupFailsVerificationButIsRestored(int days) throws IOException {
        backUp(Duration.ofDays(days));
        String age = days > 0 ? "30 days old" : "days ahead";

        assertRun(restore("--verify"), ExitCode.FAILURE, age, "backup.to");
        CommandRun restore = restore();
        assertRun(restore, ExitCode.OK, age, "ledger reconcile");
        assertThat(restore.out()).singleElement().asString().endsWith("stale=true");
    }

    @Test
    void damagedFilesWithoutBalancesAreNamedAndSkipped() throws IOException {
        String[] files = {
            BLOCK + ".done",
            "blocks/trials/1.block",
            "guard/guard.bin",
            "sessions.dat",
            "worker-history.bin",
            "federation.addresses",
            "snapshots/00000000000000000001.snap",
            "notes of the operator.txt"
        };
        create(data, "region.key");
        create(data, "whole.txt");
        backUp(Duration.ZERO, files);
        damage(files);
        damage("region.key");

        assertRun(restore("--verify"), ExitCode.UNREADABLE, files);
        assertRun(restore(), ExitCode.OK, files);

        assertThat(files).allSatisfy(file -> assertThat(copy.resolve(file)).doesNotExist());
        assertThat(copy.resolve("region.key")).as("the log has it too").hasContent("region.key");
        assertThat(copy.resolve("whole.txt")).hasContent("whole.txt");
        assertThat(copy.resolve("journal/RESTORED")).doesNotExist();
        assertThat(records(copy)).containsAll(records(data));
    }

    @Test
    void damagedPendingBlockNeedsPartialRestore() throws IOException {
        backUp(Duration.ZERO, BLOCK + ".claim");
        damage(BLOCK + ".claim");

        assertRun(restore(), ExitCode.UNREADABLE, BLOCK, "--partial");
        assertRun(restore("--partial"), ExitCode.OK, BLOCK, "old copy");
    }

    @Test
    void oldCopySkipsSuchFilesToo() throws IOException {
        backUp(Duration.ofDays(3), BLOCK + ".done", KeyFiles.TOKEN_KEY, KeyFiles.REVOKED_TOKENS);
        target = directory.resolve("copies");
        String key = "--key=" + directory.resolve("key");
        assertThat(CommandRun.of("backup", target.toString(), "--data=" + data, key)
                        .exitCode())
                .isZero();
        try (Stream<Path> files = Files.walk(target)) {
            for (Path file : files.toList()) {
                if (file.endsWith(BLOCK + ".done") || file.endsWith(KeyFiles.REVOKED_TOKENS)) {
                    flipBit(file);
                }
            }
        }

        assertRun(restore(key, "--verify"), ExitCode.UNREADABLE, "3 days old", ".done");
        assertRun(restore(key), ExitCode.OK, "3 days old", ".done");
        assertThat(copy.resolve(KeyFiles.TOKEN_KEY))
                .as("its revoked tokens would be valid")
                .doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rescued/wallet.dat", "blocks/1.block", "replica/members/log", "custom-journal/copy/1.seg"})
    void unfinishedRestoreExcusesNoOtherFile(String file) throws IOException {
        backUp(Duration.ZERO);
        Files.createDirectories(copy.resolve("journal.new"));
        create(copy, file);

        assertRun(restore(), ExitCode.CONFIGURATION, "is not empty");
        assertThat(copy.resolve(file)).exists();
    }

    @Test
    void unfinishedRestoreExcusesNoJournalAndStopsEveryStart() throws IOException {
        backUp(Duration.ZERO);
        Files.createDirectories(copy.resolve("journal.new"));
        try (JournalWriter running = new JournalWriter(copy, target, null)) {
            assertRun(restore(), ExitCode.CONFIGURATION, "is not empty");
            running.boot();
        }
        assertRun(restore(), ExitCode.CONFIGURATION, "is not empty");
        assertThat(records(copy)).hasSize(1);

        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer node = RegtestServer.start(chain)) {
            assertThatThrownBy(Otedama.builder().node(node.url()).payout("solo").data(copy)::build)
                    .hasMessageContaining("unfinished restore");
        }
    }

    @Test
    void keyThatWasPutIntoTheDirectoryIsSetAside() throws IOException {
        backUp(Duration.ZERO, "region.key");
        Files.createDirectories(copy.resolve("journal.new"));
        Files.writeString(copy.resolve("region.key"), "rescued");

        assertThat(restore().exitCode()).isZero();

        assertThat(copy.resolve("region.key")).hasContent("region.key");
        assertThat(copy.resolve("region.key.replaced")).hasContent("rescued");
    }
}
