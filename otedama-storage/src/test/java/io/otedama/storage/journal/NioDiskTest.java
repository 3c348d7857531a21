package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.JournalException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NioDiskTest {
    /** Each of these parents is fsynced; otherwise a power loss could remove the new directory. */
    @Test
    void creatingDirectoryChangesItsParents(@TempDir Path directory) {
        Path data = directory.resolve("data");
        assertThat(NioDisk.parentsToSync(data.resolve("journal"))).containsExactly(data, directory);
        assertThat(NioDisk.parentsToSync(directory)).isEmpty();
    }

    /** This happens when the data disk is mounted while the pool is running. */
    @Test
    void doesNotWriteToDirectoryThatReplacedOpenJournal(@TempDir Path directory) throws Exception {
        Path journalPath = directory.resolve("journal");
        Path mounted = directory.resolve("mounted");
        write(FileJournal.open(mounted, JournalWorkload.SMALL), 2);
        List<String> before = new NioDisk(mounted).list();
        try (FileJournal early = FileJournal.open(journalPath, JournalWorkload.SMALL)) {
            Files.move(journalPath, directory.resolve("below"));
            Files.move(mounted, journalPath);
            assertThatThrownBy(() -> write(early, 100))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("another directory is now at " + journalPath);
            assertThat(early.health().detail()).startsWith("another directory is now at " + journalPath);
        }
        assertThat(new NioDisk(journalPath).list()).containsExactlyInAnyOrderElementsOf(before);
    }

    private static void write(FileJournal journal, int batches) {
        try (journal) {
            for (int i = 0; i < batches; i++) {
                journal.append(TestRecord.of(i, 1_000));
                journal.flush();
            }
        }
    }
}
