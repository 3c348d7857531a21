package io.otedama.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressJournalTest {
    @Test
    void longReadReportsProgress() {
        InMemoryJournal journal = new InMemoryJournal();
        ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 1; i <= 3 * ProgressJournal.CLOCK_CHECK_RECORDS; i++) {
            journal.append(new BootRecord().encode(bytes, i, i, Hash256.ZERO, "test"));
        }
        journal.flush();
        List<Long> reported = new ArrayList<>();
        try (JournalCursor cursor = new ProgressJournal(journal, 0, reported::add).readFrom(11)) {
            while (cursor.next()) {
                assertThat(cursor.record().sequence()).isPositive();
            }
        }
        assertThat(reported)
                .containsExactly(
                        10L + ProgressJournal.CLOCK_CHECK_RECORDS, 10L + 2 * ProgressJournal.CLOCK_CHECK_RECORDS);
    }
}
