package io.otedama.pool.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.FundsRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTransferTest {
    @Test
    @Tag(Tags.SLOW)
    void copiesMoreThanTheDestinationTakesInOneBatch(@TempDir Path directory) {
        InMemoryJournal source = new InMemoryJournal();
        source.retain(1);
        String text = "x".repeat(30_000);
        int count = 2_400; // 72 MB
        for (int i = 0; i < count; i++) {
            source.append(FundsRecord.backupTarget(i, text));
        }

        try (FileJournal destination = FileJournal.open(directory, JournalConfig.defaults())) {
            JournalTransfer.catchUp(source, destination);

            assertThat(destination.durableSequence()).isEqualTo(count);
            assertThat(JournalTransfer.agreeAt(count, source, destination)).isTrue();
        }
    }
}
