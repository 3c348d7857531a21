package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.job.Solution;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only node is unreachable for longer than the retry period, which here is a single call. */
class UnansweredBlockTest {
    @TempDir
    Path directory;

    private final ErrorHandler errors = (where, error, fatal) -> {};
    private final BlockRecorder recorder = new BlockRecorder();
    private final InMemoryMetrics metrics = new InMemoryMetrics();
    private final AtomicInteger failures = new AtomicInteger();
    private final List<Hash256> accepted = new CopyOnWriteArrayList<>();
    private final Solution solution = BlockSubmissionIT.solution(5);
    private final Hash256 parent = solution.job().previousBlock();
    private final BlockSubmitter node = new BlockSubmitter() {
        @Override
        public String name() {
            return "away";
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            if (failures.getAndDecrement() > 0) {
                throw new NodeException("away");
            }
            accepted.add(blockHash);
            return SubmitResult.ACCEPTED;
        }
    };

    private BlockSubmission open() {
        BlockMeters meters = new BlockMeters(metrics, PoolClock.system());
        return new BlockSubmission(List.of(node), directory, recorder, errors, meters, 0, new BlockAssembler(errors));
    }

    @Test
    void blockIsResubmittedWhenNodeReturnsWorkOnItsParent() {
        failures.set(1);
        try (BlockSubmission submission = open()) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
            submission.onTip(parent);
            await().until(() -> recorder.submitted.size() == 2);
        }
        assertThat(recorder.submitted).extracting(SubmissionReport::isAccepted).containsExactly(false, true);
        assertThat(accepted).containsExactly(solution.blockHash());
        assertThat(metrics.snapshot()
                        .latencies()
                        .get("block.all.answers.latency")
                        .count())
                .as("counted once")
                .isOne();
    }

    @Test
    void givenUpBlockIsAHealthIssueUntilANodeHasIt() {
        failures.set(1);
        try (BlockSubmission submission = open()) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
            assertThat(submission.health())
                    .asString()
                    .contains("BLOCK_UNSUBMITTED", solution.blockHash().toString(), "away");

            submission.onTip(parent);
            await().until(() -> recorder.submitted.size() == 2);
            assertThat(submission.health()).isNull();
        }
    }

    @Test
    void issueEndsIfOnlyTheResponseWasLost() {
        failures.set(1);
        try (BlockSubmission submission = open()) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
            assertThat(submission.health()).isNotNull();

            submission.onTip(solution.blockHash());
            assertThat(submission.health()).isNull();
        }
    }

    @Test
    void blockThatCannotBeSerialisedIsAHealthIssue() {
        BlockAssembler broken = new BlockAssembler(
                block -> {
                    throw new NoClassDefFoundError("serialiser");
                },
                errors);
        BlockMeters meters = new BlockMeters(metrics, PoolClock.system());
        try (BlockSubmission submission =
                new BlockSubmission(List.of(node), null, recorder, errors, meters, 0, broken)) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
            assertThat(submission.health()).asString().contains("BLOCK_UNSUBMITTED", "serialiser");
        }
    }

    @Test
    void blockRejectedByOneNodeIsResubmittedToRecoveredNode() {
        BlockSubmitter strict = new BlockSubmitter() {
            @Override
            public String name() {
                return "strict";
            }

            @Override
            public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
                return new SubmitResult(SubmitResult.Outcome.REJECTED, "high-hash");
            }
        };
        failures.set(1);
        BlockMeters meters = new BlockMeters(metrics, PoolClock.system());
        try (BlockSubmission submission = new BlockSubmission(
                List.of(strict, node), directory, recorder, errors, meters, 0, new BlockAssembler(errors))) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
            assertThat(accepted).isEmpty();
            submission.onTip(parent);
            await().until(() -> accepted.contains(solution.blockHash()));
        }
    }

    @Test
    void blockFromEarlierRunIsResubmittedWhenNodeRecovers() {
        failures.set(2);
        try (BlockSubmission submission = open()) {
            submission.onSolution(solution);
            await().until(() -> recorder.submitted.size() == 1);
        }
        try (BlockSubmission submission = open()) {
            submission.resume();
            await().until(() -> failures.get() == 0);
            await().until(() -> {
                submission.onTip(parent);
                return !accepted.isEmpty();
            });
        }
        assertThat(accepted).containsExactly(solution.blockHash());
    }
}
