package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.KEY;
import static io.otedama.pool.backup.JournalWriter.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.activity.ActivityLog;
import io.otedama.activity.Change;
import io.otedama.activity.Position;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Directories;
import io.otedama.pipeline.BackupWait;
import io.otedama.pool.backup.ContinuousBackup.Writer;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The claim, the confirmation of uploads, and a target that fails. */
@Timeout(300)
class ContinuousBackupTest {
    private final List<JournalWriter> writers = new ArrayList<>();

    @TempDir
    Path directory;

    private Path target;

    @BeforeEach
    void createTarget() throws IOException {
        target = Files.createDirectory(directory.resolve("target"));
    }

    @AfterEach
    void closeWriters() {
        writers.forEach(JournalWriter::close);
    }

    private JournalWriter open(String name) {
        JournalWriter writer = new JournalWriter(directory.resolve(name), target, KEY);
        writers.add(writer);
        return writer;
    }

    private JournalWriter startOriginal() {
        JournalWriter original = open("original").start(false);
        original.appendAndBackUp(300);
        return original;
    }

    private long restore(String name) throws IOException {
        BackupRestore.Result result = JournalWriter.restore(target, KEY, directory.resolve(name), false);
        assertThat(result.damage()).isNull();
        return result.copied().records();
    }

    private List<String> objects(String folder) throws IOException {
        return new ObservedTarget(target).list(folder, Integer.MAX_VALUE);
    }

    @Test
    @Tag(Tags.SLOW)
    void restoreHasEveryConfirmedRecordAndTheLatestKeyFiles() throws IOException {
        Files.createDirectories(directory.resolve("original"));
        Files.writeString(directory.resolve("original/gateway-keys.json"), "stolen");
        JournalWriter original = startOriginal();
        long last = original.appendAndBackUp(70_000);
        Files.writeString(original.data.resolve("gateway-keys.json"), "revoked");
        original.backup.backUp().join();
        original.append(5);
        original.kill();

        assertThat(original.backup.backedUpSequence()).isEqualTo(last);
        assertThat(restore("copy")).isEqualTo(last);
        assertThat(records(directory.resolve("copy")))
                .hasSize((int) last + 1)
                .startsWith(records(original.data).get(0));
        assertThat(records(directory.resolve("copy")).subList(0, (int) last))
                .isEqualTo(records(original.data).subList(0, (int) last));
        assertThat(directory.resolve("copy/gateway-keys.json")).hasContent("revoked");
        assertThat(directory.resolve("copy/journal/RESTORED")).doesNotExist();
    }

    @Test
    @Tag(Tags.SLOW)
    void restoreHasTheActivityLogUpToTheLastUpload() throws IOException {
        JournalWriter original = startOriginal();
        ActivityLog log = ActivityLog.in(original.data, PoolClock.system());
        for (int i = 0; i < 200; i++) { // More than one segment.
            log.run(new Change("change " + i, "x".repeat(2_000)), () -> {});
            if (i % 50 == 0) {
                original.backup.backUp().join();
            }
        }
        original.backup.backUp().join();
        original.kill();

        restore("copy");

        assertThat(ActivityLog.in(directory.resolve("copy"), PoolClock.system()).list(Position.END, entry -> true, 500))
                .hasSize(200)
                .isEqualTo(log.list(Position.END, entry -> true, 500));
    }

    @Test
    void keyThatExistedOnlyWhileBaseWasCopiedDoesNotReturn() throws IOException {
        Path keys = Files.createDirectories(directory.resolve("original")).resolve("gateway-keys.json");
        Files.writeString(keys, "without it");
        JournalWriter original = open("original").boot();
        AtomicBoolean isCreated = new AtomicBoolean();
        original.target.before = request -> {
            if (request.startsWith("put chunks/")) {
                Files.writeString(keys, "without it");
            }
        };
        original.target.after = request -> {
            // This listing follows an upload, and precedes the copy of the files.
            if (request.startsWith("list chunks/") && isCreated.compareAndSet(false, true)) {
                Files.writeString(keys, "with a stolen key");
            }
        };

        original.backup.start(false, (where, error, fatal) -> {}).join();
        await().until(() -> original.backup.backedUpSequence() > 0);
        restore("copy");

        assertThat(directory.resolve("copy/gateway-keys.json")).hasContent("without it");
    }

    @Test
    void markOfTargetThatWasNeverUsedIsRemovedWithItsSettings() {
        JournalWriter writer = open("original").boot();
        writer.target.before = request -> {
            throw new IOException("down");
        };
        var unused = writer.backup.start(false, (where, error, fatal) -> {});
        writer.close();
        Path records = DataDirectory.JOURNAL.in(writer.data);

        try (ShareJournal journal = BackedUpJournal.of(
                        FileJournal.open(records, JournalConfig.defaults()),
                        BackupSettings.UNSET,
                        writer.data,
                        Writer.POOL);
                JournalReader reader = JournalReader.open(records)) {
            assertThat(reader.backup().backedUpSequence())
                    .as("while the start may be rejected")
                    .isZero();
            journal.backup().start(false, (where, error, fatal) -> {}).join();

            assertThat(reader.backup().backedUpSequence()).isEqualTo(Long.MAX_VALUE);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void whatIsConfirmedSurvivesDeathBeforeAndAfterEveryRequest() throws IOException {
        for (int fatal = 0; ; fatal++) {
            target = Files.createDirectory(directory.resolve("target-" + fatal));
            JournalWriter writer = open("original-" + fatal).boot();
            AtomicInteger remaining = new AtomicInteger(fatal);
            ObservedTarget.Observer death = request -> {
                if (remaining.getAndDecrement() <= 0) {
                    throw new IOException("killed");
                }
            };
            writer.target.before = death;
            writer.target.after = death;
            var unused = writer.backup.start(false, (where, error, isFatal) -> {});
            for (int i = 0; i < 3; i++) {
                writer.append(2);
                writer.backup.backUp().handle((done, failure) -> true).join();
            }
            writer.kill();

            long confirmed = writer.backup.backedUpSequence();
            if (confirmed > 0) {
                assertThat(restore("copy-" + fatal)).isGreaterThanOrEqualTo(confirmed);
                open("copy-" + fatal).start(true).appendAndBackUp(1);
            } else {
                long last = open("original-" + fatal).start(false).appendAndBackUp(1);
                assertThat(restore("copy-" + fatal)).isEqualTo(last);
            }
            writers.forEach(JournalWriter::close);
            writers.clear();
            if (confirmed == writer.journal.durableSequence()) {
                return;
            }
        }
    }

    @Test
    void uploadThatSuccessorHasNotSeenIsNeverConfirmed() throws IOException {
        JournalWriter original = startOriginal();
        long shared = restore("copy");
        JournalWriter copy = open("copy");
        original.target.before = request -> {
            if (request.startsWith("put log/")) {
                copy.start(true).appendAndBackUp(3);
            }
        };

        original.append(9);
        assertThatThrownBy(() -> original.backup.backUp().join()).hasMessageContaining("has taken over");

        assertThat(original.backup.backedUpSequence()).isEqualTo(shared);
        assertThat(original.fatalError.join()).hasMessageContaining("another copy");
        long last = restore("third");
        assertThat(records(directory.resolve("third")).subList(0, (int) last)).isEqualTo(records(copy.data));
    }

    @Test
    void copyThatMissesUploadConfirmedJustBeforeItsClaimIsOutOfDate() throws IOException {
        JournalWriter original = startOriginal();
        restore("copy");
        JournalWriter copy = open("copy");
        copy.target.before = request -> {
            if (request.startsWith("put claims/")) {
                original.appendAndBackUp(1);
            }
        };

        assertOutOfDate(copy);
        assertThat(original.appendAndBackUp(1)).isEqualTo(original.backup.backedUpSequence());
    }

    @Test
    void writerThatSeesClaimOfSuchCopyContinuesOnceItIsWithdrawn() throws IOException {
        JournalWriter original = startOriginal();
        restore("copy");
        JournalWriter copy = open("copy");
        CompletableFuture<Void> isSeen = new CompletableFuture<>();
        CompletableFuture<Void> isClaimed = new CompletableFuture<>();
        copy.target.before = request -> {
            if (request.startsWith("put claims/")) {
                original.appendAndBackUp(1);
            }
        };
        copy.target.after = request -> {
            if (request.startsWith("put claims/")) {
                isClaimed.complete(null);
                isSeen.join();
            }
        };
        CompletableFuture<Void> isRejected = CompletableFuture.runAsync(() -> assertOutOfDate(copy));
        isClaimed.join();
        original.target.after = request -> {
            if (request.startsWith("list claims/")) {
                isSeen.complete(null);
                isRejected.join();
            }
        };

        assertThat(original.appendAndBackUp(1)).isEqualTo(original.backup.backedUpSequence());
    }

    private static void assertOutOfDate(JournalWriter writer) {
        Throwable failure;
        try {
            var unused = writer.backup.start(true, (where, error, fatal) -> {});
            // On a busy host, the start does not wait for the check.
            failure = writer.backup.backUp().handle((done, error) -> error).join();
        } catch (ConfigurationException e) {
            failure = e;
        }
        assertThat(failure).hasMessageContaining("out of date").hasMessageContaining("`otedama restore`");
    }

    @Test
    void outdatedCopyAndEmptyDirectoryDisturbNobody() throws IOException {
        JournalWriter original = startOriginal();
        restore("copy");
        original.appendAndBackUp(1);

        assertOutOfDate(open("copy"));
        assertOutOfDate(open("empty"));

        assertThat(objects("claims/")).hasSize(1);
        assertThat(original.appendAndBackUp(1)).isEqualTo(original.backup.backedUpSequence());
    }

    @Test
    void ofTwoCopiesThatClaimTogetherOneWrites() throws IOException {
        startOriginal().kill();
        restore("one");
        restore("other");
        JournalWriter one = open("one");
        JournalWriter other = open("other");
        one.target.before = request -> {
            if (request.startsWith("put claims/")) {
                other.backup.start(true, (where, error, fatal) -> {}).join();
            }
        };
        one.start(true);
        other.boot();

        List<Boolean> isConfirmed = new ArrayList<>();
        for (JournalWriter writer : List.of(one, other)) {
            isConfirmed.add(writer.backup
                    .backUp()
                    .handle((done, failure) -> failure == null)
                    .join());
        }

        assertThat(isConfirmed).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void missingDiskDelaysBackupAndGetsNothingWrittenToItsMountPoint() throws IOException {
        JournalWriter original = startOriginal();
        long confirmed = original.backup.backedUpSequence();
        Path unmounted = Files.move(target, directory.resolve("unmounted"));
        original.append(3);
        assertThatThrownBy(() -> original.backup.backUp().join()).hasMessageContaining("mount or create it");

        Files.createDirectory(target);
        long last = original.append(3);
        assertThatThrownBy(() -> original.backup.backUp().join())
                .hasMessageContaining("no longer has this pool's claim");
        assertThat(target).isEmptyDirectory();
        assertThat(original.backup.backedUpSequence()).isEqualTo(confirmed);
        assertThat(original.backup.health().detail()).contains("no longer has this pool's claim");

        Files.delete(target);
        Files.move(unmounted, target);
        original.backup.backUp().join();
        assertThat(restore("copy")).isEqualTo(last);
    }

    @Test
    void emptyTargetThatJournalNamesIsNotInitialisedAgain() throws IOException {
        JournalWriter original = startOriginal();
        original.close();
        Directories.delete(target);
        Files.createDirectory(target);

        JournalWriter restarted = open("original");
        CompletableFuture<?> claimed = restarted.backup.start(true, (where, error, fatal) -> {});

        assertThatThrownBy(() -> restarted.backup.backUp().join()).hasMessageContaining("it is empty");
        assertThat(claimed).isNotDone();
        assertThat(target).isEmptyDirectory();
        assertThat(restarted.backup.isCurrent()).isFalse();
    }

    @Test
    void mountPointThatReceivedOneUploadIsNotInitialisedAtNextStart() throws IOException {
        JournalWriter original = startOriginal();
        Files.move(target, directory.resolve("unmounted"));
        Files.createDirectory(target);
        original.append(1);
        assertThatThrownBy(() -> original.backup.backUp().join())
                .hasMessageContaining("no longer has this pool's claim");
        original.close();

        JournalWriter restarted = open("original");
        var unused = restarted.backup.start(true, (where, error, fatal) -> {});

        assertThatThrownBy(() -> restarted.backup.backUp().join()).hasMessageContaining("it is empty");
        assertThat(objects("claims/")).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void uploadOfSupersededWriterCountsOnlyOnceItsHeirHasContinuedIt() throws IOException {
        JournalWriter original = startOriginal();
        long shared = restore("copy");
        JournalWriter copy = open("copy");
        CompletableFuture<Void> uploads = new CompletableFuture<>();
        CompletableFuture<Void> arrives = new CompletableFuture<>();
        copy.target.before = request -> {
            if (request.startsWith("put log/")) {
                uploads.complete(null);
                arrives.join();
            }
        };
        original.target.before = request -> {
            if (request.startsWith("put log/")) {
                copy.start(true);
                uploads.join();
            }
        };
        original.append(9);
        assertThatThrownBy(() -> original.backup.backUp().join()).hasMessageContaining("has taken over");

        assertThat(restore("heir")).isEqualTo(shared + 9);
        JournalWriter heir = open("heir");
        heir.target.before = request -> {
            if (request.startsWith("put log/")) {
                throw new IOException("down");
            }
        };
        heir.start(true);
        arrives.complete(null);
        copy.fatalError.join();

        assertThat(restore("last")).isLessThan(shared + 9);
        assertThat(heir.backup.backedUpSequence()).isLessThanOrEqualTo(shared);
    }

    @Test
    void emptyDirectoryDoesNotOverwriteBackupThatHasLostItsLog() throws IOException {
        startOriginal().close();
        Directories.delete(target.resolve("log"));

        assertOutOfDate(open("empty"));
    }

    @Test
    void writerThatStopsBeforeItsClaimDoesNotSupersedeItsSuccessor() throws IOException {
        startOriginal().close();
        restore("copy");
        JournalWriter former = open("original");
        former.target.before = request -> {
            throw new IOException("down");
        };
        var unused = former.backup.start(true, (where, error, fatal) -> {});
        assertThatThrownBy(() -> former.backup.backUp().join()).hasMessageContaining("down");
        JournalWriter successor = open("copy");
        successor.target.before = request -> {
            if (request.startsWith("put log/")) {
                successor.target.before = next -> {};
                former.target.before = next -> {};
                former.close();
            }
        };

        assertThat(successor.start(true).appendAndBackUp(1)).isEqualTo(successor.backup.backedUpSequence());
    }

    @Test
    void restartAndOtherProcessesKnowWhatIsBackedUpWhileTargetIsDown() throws IOException {
        JournalWriter original = startOriginal();
        long confirmed = original.backup.backedUpSequence();
        original.append(4);
        original.kill();

        assertThat(open("original").backup.backedUpSequence()).isEqualTo(confirmed);
        try (JournalReader reader = JournalReader.open(DataDirectory.JOURNAL.in(original.data))) {
            assertThat(reader.backup().backedUpSequence()).isEqualTo(confirmed);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void nothingIsBackedUpBeforeFirstBase() {
        JournalWriter writer = open("original").boot();
        AtomicBoolean isFull = new AtomicBoolean(true);
        writer.target.before = request -> {
            if (isFull.get() && request.startsWith("put base/")) {
                throw new IOException("no space left");
            }
        };
        writer.start(false);

        assertThatThrownBy(() -> writer.backup.backUp().join()).hasMessageContaining("no space left");
        assertThat(writer.backup.backedUpSequence()).isZero();

        isFull.set(false);
        await().ignoreExceptions().until(() -> writer.appendAndBackUp(1) == writer.backup.backedUpSequence());
    }

    @Test
    @Tag(Tags.SLOW)
    void hangingTargetBlocksNeitherJournalNorShutdown() {
        JournalWriter original = startOriginal();
        CompletableFuture<Void> hangs = new CompletableFuture<>();
        CompletableFuture<Void> returns = new CompletableFuture<>();
        original.target.before = request -> {
            hangs.complete(null);
            returns.join();
        };
        original.append(1);
        CompletableFuture<?> waiting = original.backup.backUp();
        hangs.join();

        assertThat(original.append(1_000)).isGreaterThan(original.backup.backedUpSequence());
        original.close();

        assertThat(waiting).isCompletedExceptionally();
        returns.cancel(false); // An upload that went on would write into the directory while that is deleted.
    }

    @Test
    @Tag(Tags.SLOW)
    void nobodyWaitsBehindUploadThatHasOutlastedTheLimitOfRequests() {
        JournalWriter original = startOriginal();
        CompletableFuture<Void> returns = new CompletableFuture<>();
        original.target.before = request -> returns.join();
        long last = original.append(1);
        CompletableFuture<?> first = original.backup.backUp();

        try {
            await().until(() -> BackupWait.request(original.journal, "late").isCompletedExceptionally());
        } finally {
            returns.complete(null);
        }

        first.join();
        assertThat(original.backup.backedUpSequence()).isEqualTo(last);
    }

    @Test
    void journalKeepsWhatIsNotBackedUp() {
        JournalWriter original = startOriginal();
        long confirmed = original.backup.backedUpSequence();
        for (int i = 0; i < 5; i++) {
            original.append(300);
        }

        original.journal.retain(original.journal.durableSequence());
        original.file.deleteBefore(Long.MAX_VALUE);

        assertThat(original.journal.firstSequence()).isLessThanOrEqualTo(confirmed);
    }
}
