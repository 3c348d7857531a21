package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.JournalException;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link ShareJournal}. */
public abstract class ShareJournalContract {
    /** The journal under test, which is opened before each test and closed after it. */
    protected ShareJournal journal;

    /** Creates the test; JUnit does so for each test method. */
    protected ShareJournalContract() {}

    /** Opens a new, empty journal. */
    protected abstract ShareJournal open() throws Exception;

    /** Reopens the journal that was just closed, as a restart does. Returns null if the journal is not persistent. */
    protected @Nullable ShareJournal reopen() throws Exception {
        return null;
    }

    @BeforeEach
    void openJournal() throws Exception {
        journal = open();
    }

    @AfterEach
    void closeJournal() {
        journal.close();
    }

    /** Returns a job-typed record of the given length, whose content is derived from the seed. */
    protected static RecordView record(int lengthBytes, int seed) {
        return new AnyRecord().encode(lengthBytes, seed);
    }

    private static final class AnyRecord extends RecordView {
        private RecordView encode(int lengthBytes, int seed) {
            ByteBuffer bytes =
                    ByteBuffer.allocate(Math.max(lengthBytes, HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
            begin(bytes, RecordType.JOB, Math.max(lengthBytes, HEADER_BYTES), 1000L + seed);
            for (int i = HEADER_BYTES; i < lengthBytes; i++) {
                bytes.put(i, (byte) (seed + i));
            }
            bytes.putInt(0, lengthBytes);
            return this;
        }
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            journal.append(record(40 + i % 60, i));
        }
    }

    private static List<Long> sequences(JournalCursor cursor) {
        List<Long> read = new ArrayList<>();
        while (cursor.next()) {
            read.add(cursor.record().sequence());
        }
        return read;
    }

    @Test
    void emptyJournalStartsAtSequenceOne() {
        assertThat(journal.firstSequence()).isEqualTo(1);
        assertThat(journal.durableSequence()).isZero();
        try (JournalCursor cursor = journal.readFrom(1)) {
            assertThat(cursor.next()).isFalse();
        }
    }

    @Test
    void sequencesStartAtOneAndHaveNoGaps() {
        for (int i = 1; i <= 100; i++) {
            assertThat(journal.append(record(64, i))).isEqualTo(i);
            if (i % 7 == 0) {
                journal.flush();
                assertThat(journal.durableSequence()).isEqualTo(i);
            }
        }
    }

    @Test
    void appendCopiesRecordAndAssignsSequence() {
        RecordView record = record(100, 3);
        journal.append(record);
        record.assignSequence(99);
        ((AnyRecord) record).encode(30, 5);
        journal.flush();
        try (JournalCursor cursor = journal.readFrom(1)) {
            assertThat(cursor.next()).isTrue();
            RecordView stored = cursor.record();
            assertThat(stored.sequence()).isEqualTo(1);
            assertThat(stored.length()).isEqualTo(100);
            assertThat(stored.type()).isEqualTo(RecordType.JOB);
            assertThat(stored.epochMillis()).isEqualTo(1003);
            ByteBuffer bytes = ByteBuffer.allocate(100).order(ByteOrder.LITTLE_ENDIAN);
            stored.copyTo(bytes, 0, 1);
            for (int i = RecordView.HEADER_BYTES; i < 100; i++) {
                assertThat(bytes.get(i)).isEqualTo((byte) (3 + i));
            }
        }
    }

    @Test
    void flushMakesEverythingAppendedDurable() {
        append(10);
        journal.flush();
        assertThat(journal.durableSequence()).isEqualTo(10);
        journal.flush();
        assertThat(journal.durableSequence()).isEqualTo(10);
    }

    @Test
    void cursorReadsOnlyDurableRecords() {
        append(5);
        journal.flush();
        append(5);
        try (JournalCursor cursor = journal.readFrom(1)) {
            assertThat((long) sequences(cursor).size()).isBetween(5L, journal.durableSequence());
        }
    }

    @Test
    void durableRecordsSurviveRestart() throws Exception {
        append(10);
        journal.flush();
        journal.close();
        ShareJournal reopened = reopen();
        if (reopened != null) {
            journal = reopened;
            assertThat(journal.durableSequence()).isEqualTo(10);
            assertContainsSequences(1, 10);
            assertThat(journal.append(record(40, 1))).isEqualTo(11);
        }
    }

    private void assertContainsSequences(long first, long last) {
        try (JournalCursor cursor = journal.readFrom(first)) {
            assertThat(sequences(cursor))
                    .isEqualTo(LongStream.rangeClosed(first, last).boxed().toList());
        }
    }

    @Test
    void cursorsStartAnywhereAndAreIndependent() {
        append(20);
        journal.flush();
        try (JournalCursor all = journal.readFrom(1);
                JournalCursor some = journal.readFrom(15);
                JournalCursor none = journal.readFrom(21)) {
            assertThat(all.next()).isTrue();
            assertThat(sequences(some)).containsExactly(15L, 16L, 17L, 18L, 19L, 20L);
            assertThat(sequences(all)).hasSize(19).startsWith(2L).endsWith(20L);
            assertThat(none.next()).isFalse();
        }
    }

    @Test
    void cursorSeesNewlyFlushedRecords() {
        try (JournalCursor cursor = journal.readFrom(1)) {
            for (int i = 1; i <= 50; i++) {
                assertThat(cursor.next()).isFalse();
                journal.append(record(50, i));
                journal.flush();
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.record().sequence()).isEqualTo(i);
            }
        }
    }

    @Test
    void rejectsSequencesOutsideJournal() {
        append(3);
        journal.flush();
        assertThatThrownBy(() -> journal.readFrom(0)).isInstanceOf(JournalException.class);
        assertThatThrownBy(() -> journal.readFrom(-1)).isInstanceOf(JournalException.class);
        assertThatThrownBy(() -> journal.readFrom(5)).isInstanceOf(JournalException.class);
    }

    @Test
    void acceptsSmallestAndLargestRecordAndRejectsOneByteBeyond() {
        assertThat(journal.append(record(RecordView.HEADER_BYTES, 1))).isEqualTo(1);
        assertThat(journal.append(record(RecordView.MAX_BYTES, 2))).isEqualTo(2);
        assertThatThrownBy(() -> journal.append(record(RecordView.MAX_BYTES + 1, 3)))
                .isInstanceOf(JournalException.class);
        assertThatThrownBy(() -> journal.append(record(RecordView.HEADER_BYTES - 1, 4)))
                .isInstanceOf(JournalException.class);
        assertThat(journal.append(record(30, 5))).as("nothing was appended").isEqualTo(3);
        journal.flush();
        try (JournalCursor cursor = journal.readFrom(1)) {
            assertThat(sequences(cursor)).containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void readersOnOtherThreadsSeeEveryDurableRecordOnce() throws Exception {
        int count = 5_000;
        CompletableFuture<List<Long>> reader = CompletableFuture.supplyAsync(() -> {
            List<Long> read = new ArrayList<>();
            try (JournalCursor cursor = journal.readFrom(1)) {
                while (read.size() < count) {
                    if (cursor.next()) {
                        read.add(cursor.record().sequence());
                    } else {
                        LockSupport.parkNanos(1);
                    }
                }
            }
            return read;
        });
        for (int i = 0; i < count; i++) {
            journal.append(record(104, i));
            if (i % 50 == 49) {
                journal.flush();
            }
        }
        List<Long> read = reader.get(60, TimeUnit.SECONDS);
        for (int i = 0; i < count; i++) {
            assertThat(read.get(i)).isEqualTo(i + 1);
        }
    }

    @Test
    void retainedRecordsAreKeptBeyondSizeLimit() {
        journal.retain(1);
        int count = 100;
        for (int i = 1; i <= count; i++) {
            journal.append(record(40_000, i));
            journal.flush();
        }
        assertThat(journal.firstSequence()).isEqualTo(1);
        assertContainsSequences(1, count);
        journal.retain(count + 1L); // The journal may now drop the records, but does not have to.
        assertContainsSequences(journal.firstSequence(), count);
    }

    @Test
    void closingTwiceIsHarmless() {
        append(1);
        journal.flush();
        journal.close();
        journal.close();
    }
}
