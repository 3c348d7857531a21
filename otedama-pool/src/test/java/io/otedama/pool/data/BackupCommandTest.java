package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.TargetRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How backup and restore handle interruptions, corruption and conflicting files. */
class BackupCommandTest {
    private static final JournalConfig SMALL = JournalConfig.defaults()
            .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES)
            .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES);
    private static final String FIRST_SEGMENT = "00000000000000000001";

    /** More records than fit in one segment. */
    private static final int RECORDS = (int) (JournalConfig.MIN_SEGMENT_BYTES / 20);

    @TempDir
    Path directory;

    private CommandRun run(String command, Path data, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, directory.resolve("backups").toString(), "--data", data.toString()));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments.toArray(String[]::new));
    }

    private CommandRun backup(Path data, String... options) {
        return run("backup", data, options);
    }

    private CommandRun restore(Path data, String... options) {
        return run("restore", data, options);
    }

    /** Returns the options for an encrypted backup, or none. */
    private String[] keyOptions(boolean encrypted) {
        return encrypted ? new String[] {"--key", directory.resolve("key").toString()} : new String[0];
    }

    private static void append(FileJournal journal, int records) {
        ByteBuffer bytes = ByteBuffer.allocate(TargetRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < records; i++) {
            journal.append(new TargetRecord().encode(bytes, 1_790_000_000_000L, 0x207fffff));
        }
        journal.flush();
    }

    private Path appendToPool(String name, int records) {
        Path data = directory.resolve(name);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL)) {
            append(journal, records);
        }
        return data;
    }

    private static List<String> records(Path data) {
        return JournalCommandTest.journal("tail", data, "--from", "1").out();
    }

    private static List<String> fileNames(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void archivedSegmentReplacesOriginalInBackup(boolean encrypted) throws IOException {
        String[] key = keyOptions(encrypted);
        Path data = appendToPool("pool", 10);
        assertThat(backup(data, key).out()).containsExactly("backup: records=10 files=1 bytes=464");
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL)) {
            append(journal, RECORDS);
            assertThat(backup(data, key).out().get(0)).startsWith("backup: records=" + (RECORDS + 10) + " files=2 ");
            journal.archiveBefore(journal.durableSequence());
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> Files.notExists(DataDirectory.JOURNAL.in(data).resolve(FIRST_SEGMENT + ".seg")));
            assertThat(backup(data, key).out().get(0)).startsWith("backup: records=" + (RECORDS + 10) + " files=2 ");
            assertThat(backup(data, key).out().get(0)).startsWith("backup: records=" + (RECORDS + 10) + " files=1 ");
        }
        Path restored = directory.resolve("restored");
        assertThat(restore(restored, key).exitCode()).isZero();
        assertThat(fileNames(DataDirectory.JOURNAL.in(restored)))
                .hasSize(3)
                .first()
                .isEqualTo(FIRST_SEGMENT + ".archive");
        assertThat(records(restored)).hasSize(RECORDS + 10).isEqualTo(records(data));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void storeOfTruncatedJournalIsBackedUp(boolean encrypted) throws IOException {
        String[] key = keyOptions(encrypted);
        Path data = appendToPool("pool", 10);
        byte[] state = {1, 2, 3};
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL);
                SqliteStore store = SqliteStore.open(DataDirectory.STORE.in(data))) {
            append(journal, RECORDS);
            assertThat(store.keep(state)).isTrue();
            journal.retain(journal.durableSequence());
            journal.deleteBefore(journal.durableSequence());
            assertThat(journal.firstSequence()).isGreaterThan(1);
            assertThat(backup(data, key).exitCode()).isZero();
        }
        Path restored = directory.resolve("restored");
        assertThat(restore(restored, key).exitCode()).isZero();
        try (SqliteStore store = SqliteStore.open(DataDirectory.STORE.in(restored))) {
            assertThat(store.kept()).hasValueSatisfying(kept -> assertThat(kept).isEqualTo(state));
        }
        assertThat(fileNames(data)).noneMatch(name -> name.endsWith(".part"));
    }

    @Test
    void anUnusableKeyPathIsExplained() throws IOException {
        Path data = appendToPool("pool", 1);
        Files.createFile(directory.resolve("file"));

        for (String path : List.of("missing/backup.key", "file/backup.key")) {
            CommandRun run = backup(data, "--key", directory.resolve(path).toString());

            assertThat(run.err())
                    .contains("--key", path + " cannot be", "Name a file")
                    .doesNotContain("Exception");
            assertThat(run.exitCode()).isNotZero();
        }
    }

    @Test
    void interruptedBackupKeepsPreviousOneAndNextResumes() throws IOException {
        Path data = appendToPool("pool", 10);
        backup(data);
        appendToPool("pool", RECORDS);
        Path damaged = DataDirectory.JOURNAL.in(data).resolve(FIRST_SEGMENT + ".seg");
        Path aside = Files.copy(damaged, directory.resolve("aside"));
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length / 2] ^= 1;
        Files.write(damaged, bytes);
        CommandRun broken = backup(data);
        assertThat(broken.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(broken.err()).contains(damaged.toString(), "cannot be read");
        assertThat(restore(directory.resolve("first")).out()).containsExactly("restore: records=10 files=1 bytes=464");

        Files.copy(aside, damaged, StandardCopyOption.REPLACE_EXISTING);
        Path unfinished = directory.resolve("backups").resolve("backup-2.new");
        assertThat(unfinished).exists();
        Files.writeString(unfinished.resolve("sv2-authority.key"), "half");
        assertThat(backup(data).exitCode()).isZero();
        assertThat(fileNames(directory.resolve("backups"))).containsExactly("LOCK", "backup-2");
        assertThat(fileNames(directory.resolve("backups").resolve("backup-2"))).containsExactly("journal");
        assertThat(restore(directory.resolve("second")).exitCode()).isZero();
        assertThat(records(directory.resolve("second"))).isEqualTo(records(data));
    }

    @Test
    void restoredOrMarkedJournalRecordsWhereItsBackupEnded() throws IOException {
        Path data = appendToPool("pool", 10);
        backup(data);
        Path restored = directory.resolve("restored");
        restore(restored);
        assertThat(restoredSequenceBeforeAppending(data)).isZero();
        assertThat(restoredSequenceBeforeAppending(restored)).isEqualTo(10);
        assertThat(restoredSequenceBeforeAppending(restored)).isEqualTo(10);

        Path marker = Files.createFile(DataDirectory.JOURNAL.in(data).resolve("RESTORED"));
        assertThat(restoredSequenceBeforeAppending(data)).isEqualTo(11);
        assertThat(restoredSequenceBeforeAppending(data)).isEqualTo(11);
        Files.writeString(marker, "yesterday");
        assertThatThrownBy(() -> restoredSequenceBeforeAppending(data)).hasMessageContaining("an empty file");
    }

    private static long restoredSequenceBeforeAppending(Path data) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL)) {
            long restored = journal.restoredSequence();
            append(journal, 1);
            return restored;
        }
    }

    @Test
    void neverOverwritesExistingDataOrBackupOfAnotherPool() {
        Path data = appendToPool("pool", 10);
        assertThat(restore(directory.resolve("new")).err()).contains("BACKUP", "there is no backup in");
        backup(data);
        assertThat(restore(data).err()).contains("--data", "is not empty", "stop its pool and rename it first");
        CommandRun inside = CommandRun.of("backup", data + "/backups", "--data", data.toString());
        assertThat(inside.err()).contains("TARGET", "is in the data directory");
        CommandRun other = backup(appendToPool("other", 20));
        assertThat(other.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(other.err()).contains("TARGET", "from another pool or newer", "Name an empty directory");
    }

    @Test
    @Tag(Tags.SLOW)
    void wrongOrMissingKeyIsReportedAndChangesNothing() throws IOException {
        Path data = appendToPool("pool", 10);
        assertThat(backup(data).exitCode()).isZero();
        CommandRun first = backup(data, keyOptions(true)); // The previous backup was not encrypted.
        assertThat(first.err()).contains("created a new backup key", "Keep a copy of it elsewhere");
        assertThat(first.out()).containsExactly("backup: records=10 files=1 bytes=464");
        List<String> kept = fileNames(directory.resolve("backups"));

        String wrong =
                Files.writeString(directory.resolve("wrong"), "0".repeat(64)).toString();
        String typed =
                Files.writeString(directory.resolve("typed"), "passphrase").toString();
        for (String file : List.of(wrong, typed)) {
            Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-------"));
        }
        String missing = directory.resolve("missing").toString();
        Path restored = directory.resolve("restored");
        Map<List<String>, String> mistakes = Map.of(
                List.of(), "is encrypted. Use the key",
                List.of("--key", wrong), "this is not the key of",
                List.of("--key", typed), "holds no key. A key has 64 hex digits");
        mistakes.forEach((key, said) -> {
            for (CommandRun run :
                    List.of(backup(data, key.toArray(String[]::new)), restore(restored, key.toArray(String[]::new)))) {
                assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
                assertThat(run.err()).contains("--key", said);
            }
        });
        assertThat(backup(data, "--key", missing).err()).contains("is encrypted. Use the key");
        assertThat(restore(restored, "--key", missing).err()).contains("missing does not exist");
        assertThat(Path.of(missing)).doesNotExist();
        assertThat(restored).doesNotExist();
        assertThat(fileNames(directory.resolve("backups"))).isEqualTo(kept);
        assertThat(restore(restored, keyOptions(true)).exitCode()).isZero();
        assertThat(records(restored)).isEqualTo(records(data));
    }

    @Test
    void reportsCorruptBackup() throws IOException {
        Path data = appendToPool("pool", 10);
        Files.writeString(data.resolve("federation.key"), "secret");
        assertThat(backup(data, keyOptions(true)).exitCode()).isZero();
        corrupt(directory.resolve("backups").resolve("backup-1").resolve("federation.key"));
        Path restored = directory.resolve("restored");
        Path withoutKey = directory.resolve("without-key");
        CommandRun broken = restore(withoutKey, keyOptions(true));
        assertThat(broken.exitCode()).isZero();
        assertThat(broken.err()).contains("federation.key is damaged", "Put it back");
        assertThat(withoutKey.resolve("federation.key")).doesNotExist();

        // The next backup copies the file from the pool again.
        assertThat(backup(data, keyOptions(true)).exitCode()).isZero();
        assertThat(restore(restored, keyOptions(true)).exitCode()).isZero();
        assertThat(restored.resolve("federation.key")).hasContent("secret");

        Path second = directory.resolve("backups").resolve("backup-2");
        corrupt(DataDirectory.JOURNAL.in(second).resolve(FIRST_SEGMENT + ".seg"));
        assertThat(backup(data, keyOptions(true)).err())
                .contains("TARGET", "the backup there is damaged", "or delete " + second);
    }

    private static void corrupt(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[90] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void rejectsKeyInsideDataOrBackupDirectory() {
        Path data = appendToPool("pool", 10);
        for (Path place : List.of(data, directory.resolve("backups"))) {
            assertThat(backup(data, "--key", place.resolve("key").toString()).err())
                    .contains("inside the data or backup directory");
        }
        assertThat(directory.resolve("backups")).doesNotExist();
    }

    @Test
    void keyCanComeFromEnvironment() throws IOException {
        String key = "0123456789abcdef".repeat(4);
        Path file = Files.writeString(directory.resolve("secret"), key + "\n");
        assertThat(BackupKey.keyFromEnvironment(Map.of())).isNull();
        assertThat(BackupKey.keyFromEnvironment(Map.of("OTEDAMA_BACKUP_KEY", key)))
                .isEqualTo(key);
        assertThat(BackupKey.keyFromEnvironment(Map.of("OTEDAMA_BACKUP_KEY_FILE", file.toString())))
                .isEqualTo(key);
        assertThatThrownBy(() -> BackupKey.keyFromEnvironment(Map.of("OTEDAMA_BACKUP_KEY", "passphrase")))
                .hasMessageContaining("OTEDAMA_BACKUP_KEY: is not a valid key")
                .hasMessageNotContaining("passphrase");
    }

    @Test
    void restoreKeepsPluginsAndReplacesWhatRejectedStartHasLeft() throws IOException {
        Path data = appendToPool("pool", 10);
        assertThat(backup(data).exitCode()).isZero();
        Path fresh = appendToPool("fresh", 0);
        Path plugin = Files.writeString(
                Files.createDirectory(fresh.resolve("plugins")).resolve("own.jar"), "code");
        Path newKey = Files.writeString(fresh.resolve("sv2-authority.key"), "generated");
        Files.createFile(fresh.resolve("sessions.dat.lock"));
        Path settings = Files.writeString(fresh.resolve("pool.yaml"), "");

        assertThat(restore(fresh).err()).contains("is not empty: it contains pool.yaml");
        assertThat(newKey).exists();

        Files.delete(settings);
        assertThat(restore(fresh).exitCode()).isZero();
        assertThat(records(fresh)).isEqualTo(records(data));
        assertThat(plugin).hasContent("code");
        assertThat(newKey).doesNotExist();
    }

    @Test
    void lostAndFoundOfAVolumeIsIgnored() throws IOException {
        Path data = appendToPool("pool", 10);
        Path fresh = directory.resolve("fresh");
        for (Path volume : List.of(data, fresh)) {
            Path recovered = Files.createDirectories(volume.resolve("lost+found"));
            Files.setPosixFilePermissions(recovered, PosixFilePermissions.fromString("---------"));
        }

        assertThat(backup(data).exitCode()).isZero();
        assertThat(directory.resolve("backups/backup-1/lost+found")).doesNotExist();
        assertThat(restore(fresh).exitCode()).isZero();
        assertThat(records(fresh)).isEqualTo(records(data));
        assertThat(restore(fresh).err()).contains("is not empty: it contains journal");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoreDoesNotTrustThePermissionsOfTheBackup(boolean encrypted) throws IOException {
        String[] key = keyOptions(encrypted);
        Path data = appendToPool("pool", 10);
        Files.writeString(data.resolve("gateway-keys.json"), "secret");
        Files.writeString(Files.createDirectory(data.resolve("blocks")).resolve("1.block"), "block");
        assertThat(backup(data, key).exitCode()).isZero();
        try (Stream<Path> copies = Files.walk(directory.resolve("backups"))) {
            for (Path copy : copies.toList()) { // NTFS shows every file like this.
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxrwxrwx"));
            }
        }

        Path restored = directory.resolve("restored");
        assertThat(restore(restored, key).exitCode()).isZero();

        for (String name :
                List.of("gateway-keys.json", "blocks", "blocks/1.block", "journal/" + FIRST_SEGMENT + ".seg")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(restored.resolve(name))))
                    .as(name)
                    .isEqualTo(name.equals("blocks") ? "rwx------" : "rw-------");
        }
    }
}
