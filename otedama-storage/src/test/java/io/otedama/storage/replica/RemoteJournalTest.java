package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.replica.JournalRequest.Kind;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests access to another cluster node's journal, without a network. */
class RemoteJournalTest {
    private static final int RECORDS = 4_000;

    @TempDir
    private Path directory;

    private static void write(FileJournal journal) {
        for (int i = 1; i <= RECORDS; i++) {
            var unused = journal.append(new WorkerRecord().encode(LittleEndian.bytes(256), i, i, "w" + i, "account"));
            if (i % 100 == 0) {
                journal.flush();
            }
        }
    }

    @Test
    void copyKeepsArchivesAndFirstSequenceOfSource() throws IOException {
        JournalConfig small = JournalConfig.defaults()
                .withSegmentBytes(1 << 15)
                .withPreallocationBytes(1 << 15)
                .withDurability(Durability.OPERATING_SYSTEM);
        try (FileJournal old = FileJournal.open(directory.resolve("old"), small)) {
            write(old);
            old.retain(RECORDS);
            old.deleteBefore(RECORDS / 4);
            assertThat(old.firstSequence()).isGreaterThan(1);
            old.archiveBefore(RECORDS / 2);
            await().until(() -> old.disk().list().stream().anyMatch(name -> name.endsWith(".archive")));

            RemoteJournal remote = new RemoteJournal("a", request -> request.respond(old, AppliedMark.NONE));
            NioDisk targetDisk = new NioDisk(directory.resolve("new"));
            new JournalCopy(remote, targetDisk, null).copyAll(sequence -> {});
            assertThat(targetDisk.list()).anyMatch(name -> name.endsWith(".archive"));
            try (FileJournal copy = FileJournal.open(targetDisk.path(), small);
                    JournalCursor one = old.readFrom(old.firstSequence());
                    JournalCursor other = copy.readFrom(copy.firstSequence())) {
                assertThat(copy.firstSequence()).isEqualTo(old.firstSequence());
                assertThat(copy.durableSequence()).isEqualTo(RECORDS);
                while (one.next()) {
                    assertThat(other.next()).isTrue();
                    assertThat(((WorkerRecord) new WorkerRecord().wrap(other.record())).workerName())
                            .isEqualTo("w" + one.record().sequence());
                }
            }
        }
    }

    @Test
    void servesOnlyJournalFiles() {
        try (FileJournal journal = FileJournal.open(directory.resolve("a"), JournalConfig.defaults())) {
            RemoteJournal remote = new RemoteJournal("a", request -> request.respond(journal, AppliedMark.NONE));
            assertThatThrownBy(() -> remote.open("../b", false)).isInstanceOf(NoSuchFileException.class);

            assertThatThrownBy(() -> new JournalRequest(Kind.FILES, 0, "").respond(null, AppliedMark.NONE))
                    .hasMessageContaining("a witness has no journal");
        }
    }
}
