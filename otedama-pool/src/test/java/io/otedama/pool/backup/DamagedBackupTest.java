package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.KEY;
import static io.otedama.pool.backup.JournalWriter.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.StorePosition;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore never presents a damaged backup as complete. */
@Timeout(300)
@Tag(Tags.SLOW)
class DamagedBackupTest {
    @TempDir
    Path directory;

    private Path target;
    private int copies;

    private enum Damage {
        DELETED,
        TRUNCATED,
        ALTERED,
        SWAPPED
    }

    /** Writes a base, and then the log of two runs. Returns the records. */
    private List<StorePosition> writeBackup(byte[] key) throws IOException {
        target = Files.createDirectory(directory.resolve("target"));
        Path data = directory.resolve("data");
        for (int run = 0; run < 2; run++) {
            try (JournalWriter writer = new JournalWriter(data, target, key).boot()) {
                writer.append(200);
                writer.start(run > 0);
                for (int upload = 0; upload < 3; upload++) {
                    writer.appendAndBackUp(2);
                }
            }
        }
        return records(data);
    }

    private Path newCopy() {
        return directory.resolve("copy-" + ++copies);
    }

    private List<String> list(String folder) throws IOException {
        return new ObservedTarget(target).list(folder, Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyNeededObjectIsAuthenticated(boolean isEncrypted) throws IOException {
        byte[] key = isEncrypted ? KEY : null;
        List<StorePosition> records = writeBackup(key);
        BackupStore store = new BackupStore(new ObservedTarget(target), key);
        LogName anchor = store.base(store.baseNames().get(0)).anchor().name();
        byte[] claim = Files.readAllBytes(target.resolve(list("claims/").get(0)));
        List<String> log = list("log/");

        for (String folder : List.of("base/", "chunks/", "log/")) {
            for (String name : list(folder)) {
                boolean isLog = folder.equals("log/");
                for (Damage damage : Damage.values()) {
                    // Only the wallet can show that the end is missing.
                    boolean isUndetectable = name.equals(log.get(0)) && damage == Damage.DELETED;
                    if (isUndetectable || (isLog && LogName.of(name).compareTo(anchor) < 0)) {
                        continue;
                    }
                    byte[] original = Files.readAllBytes(target.resolve(name));
                    inflict(damage, target.resolve(name), claim);
                    assertFails(key, name + " " + damage);
                    if (isLog && damage == Damage.DELETED) {
                        assertPartialRestoreIsOldCopy(key, records);
                    }
                    Files.write(target.resolve(name), original);
                }
            }
        }
    }

    private static void inflict(Damage damage, Path file, byte[] otherObject) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        switch (damage) {
            case DELETED -> Files.delete(file);
            case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
            case ALTERED -> {
                bytes[bytes.length / 2] ^= 1;
                Files.write(file, bytes);
            }
            case SWAPPED -> Files.write(file, otherObject);
        }
    }

    private void assertFails(byte[] key, String description) {
        Path copy = newCopy();
        assertThatThrownBy(() -> JournalWriter.restore(target, key, copy, false), description)
                .isInstanceOf(DamagedObjectException.class);
        assertThat(copy.resolve("journal")).doesNotExist();
    }

    private void assertPartialRestoreIsOldCopy(byte[] key, List<StorePosition> records) throws IOException {
        Path copy = newCopy();
        BackupRestore.Result result = JournalWriter.restore(target, key, copy, true);

        assertThat(result.damage()).isNotNull();
        assertThat(copy.resolve("journal/RESTORED")).exists();
        assertThat(records(copy))
                .isEqualTo(records.subList(0, (int) result.copied().records()));
    }

    @Test
    void commandNamesWrongKeyAndDamageAndResumesInSameDirectory() throws IOException {
        writeBackup(KEY);
        Path keyFile = Files.writeString(directory.resolve("key"), "ab".repeat(32));
        keyFile.toFile().setReadable(false, false);
        keyFile.toFile().setReadable(true, true);
        String[] restore = {"restore", target.toString(), "--data", newCopy().toString(), "--key", keyFile.toString()};

        assertRejected(CommandRun.of(Arrays.copyOf(restore, 4)), "is encrypted, but no key is set");
        assertRejected(CommandRun.of(restore), "another key");

        Files.writeString(keyFile, Hex.encode(KEY));
        assertThat(CommandRun.of("restore", target.toString(), "--verify", "--key", keyFile.toString())
                        .err())
                .contains("the last record is");
        Path object = target.resolve(list("log/").get(1));
        Path aside = Files.move(object, directory.resolve("aside"));
        assertRejected(CommandRun.of(restore), "--partial");

        CommandRun partial =
                CommandRun.of("restore", target.toString(), "--data=" + newCopy(), "--key=" + keyFile, "--partial");
        assertThat(partial.err()).contains("backup.to to a new, empty target");
        Files.move(aside, object);
        CommandRun complete = CommandRun.of(restore);
        assertThat(complete.exitCode()).as(complete.err()).isZero();
        assertThat(complete.out())
                .singleElement()
                .asString()
                .startsWith("restore: records=")
                .contains("complete=true");
    }

    private static void assertRejected(CommandRun run, String reason) {
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(run.err()).contains(reason);
    }
}
