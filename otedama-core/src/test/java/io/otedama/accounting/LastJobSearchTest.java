package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.testkit.PlainJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastJobSearchTest {
    private static final int BITS = 0x207fffff;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final LastJobSearch search = new LastJobSearch();
    private final List<Long> readStarts = new ArrayList<>();
    private final JournalSource observed = new JournalSource() {
        @Override
        public JournalCursor readFrom(long sequence) {
            readStarts.add(sequence);
            return journal.readFrom(sequence);
        }

        @Override
        public long firstSequence() {
            return journal.firstSequence();
        }
    };

    private void appendJobOn(int tipHeight) {
        PlainJob job = new PlainJob(tipHeight, Hash256.ZERO, BITS, tipHeight + 1);
        journal.append(new JobRecord().encode(LittleEndian.bytes(256), 1, job, 50, 50, 0));
    }

    private void appendOtherRecords(int count) {
        for (int i = 0; i < count; i++) {
            journal.append(PaymentNoteRecord.reconciled(1));
        }
    }

    private Optional<Integer> tipHeightUpTo(long sequence) {
        return search.upTo(observed, sequence).map(LastJob::tipHeight);
    }

    @Test
    void aLaterSearchReadsOnlyNewRecordsAndKeepsTheJob() {
        appendJobOn(7);
        appendOtherRecords(2_500);
        assertThat(tipHeightUpTo(2_501)).contains(7);
        readStarts.clear();

        appendOtherRecords(2);

        assertThat(tipHeightUpTo(2_503)).contains(7);
        assertThat(readStarts).containsExactly(2_502L);
    }

    @Test
    void searchesShareOneCursorOnlyWithinTheTask() {
        appendJobOn(1);
        search.keepingCursor(() -> {
            assertThat(tipHeightUpTo(1)).contains(1);
            readStarts.clear();
            assertThat(tipHeightUpTo(2)).as("before record 2 is readable").contains(1);
            appendJobOn(2);
            appendOtherRecords(1);
            appendJobOn(4);

            assertThat(tipHeightUpTo(3)).contains(2);
            assertThat(readStarts).isEmpty();
        });

        assertThat(tipHeightUpTo(4)).contains(4);
        assertThat(readStarts).containsExactly(4L);
    }

    @Test
    void aNewerJobWinsEvenOnALowerTip() {
        appendOtherRecords(1);
        assertThat(tipHeightUpTo(1)).isEmpty();
        appendJobOn(7);
        assertThat(tipHeightUpTo(2)).contains(7);

        appendJobOn(6);
        appendOtherRecords(1_500);

        assertThat(tipHeightUpTo(1_503)).contains(6);
    }

    @Test
    void aJobThatWasNotReadableYetIsFoundByTheNextSearch() {
        appendJobOn(7);
        assertThat(tipHeightUpTo(2)).contains(7);

        appendJobOn(8);

        assertThat(tipHeightUpTo(2)).contains(8);
    }
}
