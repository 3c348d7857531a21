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
    private final JournalRetryQueue queue = new JournalRetryQueue((where, error, fatal) -> errors.add(error));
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

    private void retry(ShareEvent event) {
        queue.appendTo(journal, event, (retrying, record) -> {});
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
    void rolledBackRecordsPrecedeNeverAppendedOnes() {
        queue.add(block(3));
        queue.addFirst(block(2));
        queue.addFirst(block(1));
        queue.add(block(4));
        ShareEvent event = new ShareEvent();
        retry(event);
        assertThat(times()).containsExactly(1L, 2L, 3L, 4L);
        assertThat(event.preceding).extracting(RecordView::sequence).containsExactly(1L, 2L, 3L, 4L);
        assertThat(queue.size()).isZero();
    }

    @Test
    void stopsAtFirstFailedAppendAndResumesThere() {
        for (int i = 1; i <= 5; i++) {
            queue.add(block(i));
        }
        journal.failAppend = n -> n == 3;
        ShareEvent event = new ShareEvent();
        assertThatThrownBy(() -> retry(event)).isInstanceOf(JournalException.class);
        assertThat(event.preceding).hasSize(2);
        retry(event);
        assertThat(times()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void workerSplitAndBootRecordsAreNotQueued() {
        assertThat(queue.add(new WorkerRecord().encode(bytes(), 1, 1, "alice", "alice")))
                .isFalse();
        assertThat(queue.add(new SplitRecord().encode(bytes(), 1, 1, 1, 50, 0, new int[0], new long[0], new long[0])))
                .isFalse();
        assertThat(queue.addFirst(new BootRecord().encode(bytes(), 1, 1, Hash256.ZERO, "otedama")))
                .isFalse();
        assertThat(queue.size()).isZero();
    }

    @Test
    void onlyBlockRecordsOfMergedCoinAreQueued() {
        assertThat(queue.add(MergedRecord.of("dogecoin", block(7)))).isTrue();
        assertThat(queue.add(MergedRecord.of("dogecoin", new WorkerRecord().encode(bytes(), 1, 1, "alice", "alice"))))
                .isFalse();
        retry(new ShareEvent());
        assertThat(times()).containsExactly(7L);
    }

    @Test
    void blocksStillQueuedAtShutdownAreReported() {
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
    void shutdownErrorNamesDirectoryHoldingBlock() {
        queue.add(block(7));
        queue.add(MergedRecord.of("dogecoin", block(8)));
        queue.reportUnwritten();
        assertThat(errors.get(0)).hasMessageContaining("at height 7").hasMessageContaining("keep the blocks/");
        assertThat(errors.get(1)).hasMessageContaining("at height 8").hasMessageContaining("keep the merged/");
    }

    @Test
    void fullQueueDropsOldestJobForBlockOrNewerJob() {
        for (int i = 1; i <= JournalRetryQueue.MAX_QUEUED; i++) {
            queue.add(job(i));
        }
        queue.add(block(7));
        queue.add(job(JournalRetryQueue.MAX_QUEUED + 1));
        queue.addFirst(job(0)); // A rolled-back job is the oldest, so it is the one dropped.
        retry(new ShareEvent());
        assertThat(times())
                .hasSize(JournalRetryQueue.MAX_QUEUED)
                .startsWith(3L, 4L)
                .endsWith((long) JournalRetryQueue.MAX_QUEUED, 7L, JournalRetryQueue.MAX_QUEUED + 1L);
        assertThat(errors).isEmpty();
    }

    @Test
    void blockBeyondQueueLimitIsReported() {
        for (int i = 0; i < JournalRetryQueue.MAX_QUEUED; i++) {
            queue.add(block(i));
        }
        assertThat(errors).isEmpty();
        assertThat(queue.add(block(0))).isTrue();
        assertThat(queue.size()).isEqualTo(JournalRetryQueue.MAX_QUEUED);
        assertThat(errors).hasSize(1);
    }
}
