package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 31: records that the journal rejected are appended in their original order as soon as it recovers. */
class JournalRetryQueueTest {
    private final List<Throwable> errors = new ArrayList<>();
    private final JournalRetryQueue late = new JournalRetryQueue((where, error, fatal) -> errors.add(error));
    private final FaultyJournal journal = new FaultyJournal();

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static RecordView block(int height) {
        return new BlockRecord().encode(bytes(), height, Status.FOUND, height, Hash256.ZERO, 1, 1, 0, 50, 0);
    }

    private static RecordView job(int number) {
        return new JobRecord().encode(bytes(), number, new PlainJob(number, Hash256.ZERO, 0x207fffff), 50, 50, 0);
    }

    private List<Long> times() {
        List<Long> times = new ArrayList<>();
        journal.flush();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                times.add(cursor.record().epochMillis());
            }
        }
        return times;
    }

    @Test
    void whatWasTakenBackComesBeforeWhatWasNeverTaken() {
        late.add(block(3));
        late.addFirst(block(2));
        late.addFirst(block(1));
        late.add(block(4));
        ShareEvent event = new ShareEvent();
        late.appendTo(journal, event);
        assertThat(times()).containsExactly(1L, 2L, 3L, 4L);
        assertThat(event.preceding).extracting(RecordView::sequence).containsExactly(1L, 2L, 3L, 4L);
        assertThat(late.size()).isZero();
    }

    @Test
    void itStopsAtTheFirstThatIsRefusedAndGoesOnThere() {
        for (int i = 1; i <= 5; i++) {
            late.add(block(i));
        }
        journal.failAppend = n -> n == 3;
        ShareEvent event = new ShareEvent();
        assertThatThrownBy(() -> late.appendTo(journal, event)).isInstanceOf(JournalException.class);
        assertThat(event.preceding).hasSize(2);
        late.appendTo(journal, event);
        assertThat(times()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void introductionsSplitsAndBootsDoNotWait() {
        assertThat(late.add(new WorkerRecord().encode(bytes(), 1, 1, "alice", "alice")))
                .isFalse();
        assertThat(late.add(new SplitRecord().encode(bytes(), 1, 1, 1, 50, 0, new int[0], new long[0], new long[0])))
                .isFalse();
        assertThat(late.addFirst(new BootRecord().encode(bytes(), 1, 1, Hash256.ZERO, "otedama")))
                .isFalse();
        assertThat(late.size()).isZero();
    }

    @Test
    void ofACoinThatIsMinedAlongOnlyBlocksWait() {
        assertThat(late.add(MergedRecord.of("dogecoin", block(7)))).isTrue();
        assertThat(late.add(MergedRecord.of("dogecoin", new WorkerRecord().encode(bytes(), 1, 1, "alice", "alice"))))
                .isFalse();
        late.appendTo(journal, new ShareEvent());
        assertThat(times()).containsExactly(7L);
    }

    @Test
    void blocksThatStillWaitAtTheEndAreNamed() {
        journal.failAppend = n -> true;
        PipelineRig rig = new PipelineRig(PipelineRig.config(), PipelineRig.SHA256D, journal).started();
        rig.issue(1);
        assertThat(rig.pipeline.publish(block(7))).failsWithin(Duration.ofMinutes(1));
        rig.close();
        assertThat(rig.errors)
                .filteredOn(e -> e.getMessage().contains("at height 7 is FOUND"))
                .hasSize(1);
    }

    @Test
    void theDirectoryThatKeepsABlockIsNamed() {
        late.add(block(7));
        late.add(MergedRecord.of("dogecoin", block(8)));
        late.reportUnwritten();
        assertThat(errors.get(0)).hasMessageContaining("at height 7").hasMessageContaining("keep the blocks/");
        assertThat(errors.get(1)).hasMessageContaining("at height 8").hasMessageContaining("keep the merged/");
    }

    @Test
    void theOldestJobMakesRoomForABlockAndForANewerJob() {
        for (int i = 1; i <= JournalRetryQueue.MAX_QUEUED; i++) {
            late.add(job(i));
        }
        late.add(block(7));
        late.add(job(JournalRetryQueue.MAX_QUEUED + 1));
        late.addFirst(job(0)); // A rolled-back job is the oldest, so it is the one dropped.
        late.appendTo(journal, new ShareEvent());
        assertThat(times())
                .hasSize(JournalRetryQueue.MAX_QUEUED)
                .startsWith(3L, 4L)
                .endsWith((long) JournalRetryQueue.MAX_QUEUED, 7L, JournalRetryQueue.MAX_QUEUED + 1L);
        assertThat(errors).isEmpty();
    }

    @Test
    void aBlockBeyondTheLimitIsReported() {
        for (int i = 0; i < JournalRetryQueue.MAX_QUEUED; i++) {
            late.add(block(i));
        }
        assertThat(errors).isEmpty();
        assertThat(late.add(block(0))).isTrue();
        assertThat(late.size()).isEqualTo(JournalRetryQueue.MAX_QUEUED);
        assertThat(errors).hasSize(1);
    }
}
