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
    void aNewDirectoryIsANameInItsParent(@TempDir Path there) {
        Path data = there.resolve("data");
        assertThat(NioDisk.parentsToSync(data.resolve("journal"))).containsExactly(data, there);
        assertThat(NioDisk.parentsToSync(there)).isEmpty();
    }

    /** This happens when the data disk is mounted while the pool is running. */
    @Test
    void aDirectoryThatTakesThePlaceOfAnOpenJournalIsLeftAlone(@TempDir Path there) throws Exception {
        Path place = there.resolve("journal");
        Path mounted = there.resolve("mounted");
        write(FileJournal.open(mounted, JournalWorkload.SMALL), 2);
        List<String> before = new NioDisk(mounted).list();
        try (FileJournal early = FileJournal.open(place, JournalWorkload.SMALL)) {
            Files.move(place, there.resolve("below"));
            Files.move(mounted, place);
            assertThatThrownBy(() -> write(early, 100))
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("another directory is now at " + place);
            assertThat(early.health().detail()).startsWith("another directory is now at " + place);
        }
        assertThat(new NioDisk(place).list()).containsExactlyInAnyOrderElementsOf(before);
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
