package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.job.Solution;
import io.otedama.metrics.BlockSubmissionEvent;
import io.otedama.metrics.FlightEvents;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.MetricsSink.LatencyRecorder;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Metrics for found blocks and their submission latency, and the health check for rejected blocks. Thread-safe. */
@SuppressWarnings("removal")
@Internal
public final class BlockMeters {
    /** A rejected block is reported as a problem for this long, or until another block is accepted. */
    private static final long REFUSAL_NS = TimeUnit.DAYS.toNanos(1);

    private final PoolClock clock;
    private final Counter found;
    private final Counter accepted;
    private final Counter refused;
    private final Counter unanswered;
    private final LatencyRecorder firstAnswer;
    private final LatencyRecorder allAnswers;
    private volatile @Nullable Refusal refusal;

    private record Refusal(String words, long atNs) {}

    public BlockMeters(MetricsSink sink, PoolClock clock) {
        this.clock = clock;
        found = sink.counter("block.found", "Distinct hashes that met the network target");
        accepted = sink.counter("block.submissions.accepted", "Blocks that at least one node accepted");
        refused = sink.counter("block.submissions.refused", "Blocks that every node rejected");
        unanswered = sink.counter(
                "block.submissions.unanswered",
                "Blocks that no node accepted and at least one node did not respond to");
        firstAnswer =
                sink.latency("block.first.answer.latency", "Time from finding a block to the first node's response");
        allAnswers = sink.latency("block.all.answers.latency", "Time from finding a block to the last node's response");
    }

    /** Returns a problem if every node recently rejected a block, and null otherwise. */
    public @Nullable ComponentHealth health() {
        Refusal last = refusal;
        return last == null || clock.nanoTime() - last.atNs > REFUSAL_NS
                ? null
                : ComponentHealth.degraded("found blocks", last.words)
                        .because(
                                "every node rejected a found block",
                                "Search the log for REJECTED and its reason, run 'check', and keep the block's file.");
    }

    /** Records that a hash has just met the network target, and starts timing the block. */
    Timing found(Solution solution) {
        found.increment();
        return new Timing(solution, clock.nanoTime());
    }

    /** Times one block from its discovery to the nodes' responses. */
    final class Timing {
        private final Solution solution;
        private final long foundNs;
        private final AtomicBoolean answered = new AtomicBoolean();
        private final AtomicBoolean ended = new AtomicBoolean();
        private final @Nullable BlockSubmissionEvent recording =
                FlightEvents.begin(BlockSubmissionEvent::beginIfWanted);

        private Timing(Solution solution, long foundNs) {
            this.solution = solution;
            this.foundNs = foundNs;
        }

        Solution solution() {
            return solution;
        }

        /** Records that a node has responded. */
        void answered() {
            if (answered.compareAndSet(false, true)) {
                firstAnswer.record(clock.nanoTime() - foundNs);
            }
        }

        /**
         * Records that every node has responded or timed out. Only the first call counts, because a block may be
         * resubmitted.
         */
        void end(SubmissionReport report) {
            if (!ended.compareAndSet(false, true)) {
                return;
            }
            allAnswers.record(clock.nanoTime() - foundNs);
            (report.isAccepted() ? accepted : report.isRefused() ? refused : unanswered).increment();
            if (report.isAccepted()) {
                refusal = null;
            } else if (report.isRefused()) {
                List<String> reasons = report.answers().values().stream()
                        .map(SubmitResult::reason)
                        .distinct()
                        .toList();
                refusal = new Refusal(
                        "at height " + solution.job().height() + ": " + String.join(", ", reasons), clock.nanoTime());
            }
            if (recording != null) {
                recording.end(
                        solution.blockHash().toString(), solution.job().height(), report.nodes(), report.isAccepted());
            }
        }
    }
}
