package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.job.Solution;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No block is lost to an {@code Error}, such as a class that can no longer be loaded or a lack of memory. */
class BlockErrorTest {
    @TempDir
    private Path directory;

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final Solution solution = BlockSubmissionIT.solution(1);

    /** Fails at its first call. */
    private final BlockSubmitter node = new BlockSubmitter() {
        @Override
        public String name() {
            return "node";
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            failOnce();
            return SubmitResult.ACCEPTED;
        }
    };

    private final BlockMeters meters = new BlockMeters(new InMemoryMetrics(), PoolClock.system());

    private void failOnce() {
        if (calls.incrementAndGet() == 1) {
            throw new NoClassDefFoundError("call");
        }
    }

    private BlockSubmission open(BlockListener listener) {
        return new BlockSubmission(
                List.of(node), directory, listener, (where, error, fatal) -> errors.add(error), meters);
    }

    @Test
    void submissionIsRetriedAfterError() {
        BlockRecorder recorder = new BlockRecorder();
        try (BlockSubmission submission = open(recorder)) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
        }
        assertThat(recorder.submitted.get(0).isAccepted()).isTrue();
        assertThat(calls).hasValue(2);
    }

    @Test
    void transientOutOfMemoryOnlyDelaysBlock() {
        BlockRecorder recorder = new BlockRecorder();
        AtomicInteger attempts = new AtomicInteger();
        ErrorHandler handler = (where, error, fatal) -> errors.add(error);
        BlockAssembler bytes = new BlockAssembler(
                block -> {
                    if (attempts.incrementAndGet() < 3) {
                        throw new OutOfMemoryError("Java heap space");
                    }
                    return block.toBytes();
                },
                handler);
        calls.set(1); // The node does not fail in this test.
        try (BlockSubmission submission =
                new BlockSubmission(List.of(node), directory, recorder, handler, meters, 0, bytes)) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
        }
        assertThat(recorder.submitted.get(0).isAccepted()).isTrue();
        assertThat(recorder.found).containsExactly(solution);
        assertThat(errors).as("told once").hasSize(1);
    }

    @Test
    void failingListenerIsReportedAndDoesNotBlockSubmission() {
        BlockRecorder broken = new BlockRecorder() {
            @Override
            public CompletableFuture<?> onFound(Solution found) {
                throw new NoClassDefFoundError("found");
            }

            @Override
            public BlockClaim claim(Solution found) {
                throw new NoClassDefFoundError("claim");
            }

            @Override
            public void onTaken(Solution found) {
                throw new NoClassDefFoundError("taken");
            }
        };
        calls.set(1); // The node does not fail in this test.
        try (BlockSubmission submission = open(broken)) {
            submission.onSolution(solution);
            await().until(() -> broken.submitted.size() == 1 && errors.size() == 2);
        }
        assertThat(errors).extracting(Throwable::getMessage).containsExactlyInAnyOrder("found", "claim");
        assertThat(calls).as("sent once").hasValue(2);
    }

    @Test
    void chainLookupIsRetriedAfterError() {
        ChainView chain = block -> {
            failOnce();
            return BlockPosition.inChain(1);
        };
        List<Status> statuses = new CopyOnWriteArrayList<>();
        BlockStatusListener listener = (block, status, confirmations) -> statuses.add(status);
        try (BlockTracker tracker =
                new BlockTracker(chain, listener, (where, error, fatal) -> errors.add(error), 100)) {
            tracker.watch(TrackedBlock.of(solution), Status.FOUND);
            tracker.start(1);
            await().until(() -> statuses.equals(List.of(Status.IN_CHAIN)));
        }
        assertThat(errors).hasSize(1);
    }
}
