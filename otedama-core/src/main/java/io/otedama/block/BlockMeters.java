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

/** How many blocks were found, and how long they were on their way. Any thread. */
@SuppressWarnings("removal")
@Internal
public final class BlockMeters {
    /** A refused block is a trouble for so long, or until one is taken. */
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
        found = sink.counter("block.found", "hashes that met the network target, each once");
        accepted = sink.counter("block.submissions.accepted", "blocks that at least one node holds as valid");
        refused = sink.counter("block.submissions.refused", "blocks that every node refused");
        unanswered =
                sink.counter("block.submissions.unanswered", "blocks that no node took and not every node refused");
        firstAnswer = sink.latency("block.first.answer.latency", "from a solved hash to the first node's answer");
        allAnswers = sink.latency("block.all.answers.latency", "from a solved hash to the last node's answer");
    }

    /** Null while there is nothing to say. */
    public @Nullable ComponentHealth health() {
        Refusal last = refusal;
        return last == null || clock.nanoTime() - last.atNs > REFUSAL_NS
                ? null
                : ComponentHealth.degraded("found blocks", last.words)
                        .because(
                                "every node has refused a found block",
                                "Search the log for REJECTED and its reason, run 'check', and keep the block's file.");
    }

    /** A hash met the network target, now. */
    Timing found(Solution solution) {
        found.increment();
        return new Timing(solution, clock.nanoTime());
    }

    /** One block from its hash to the nodes. */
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

        /** Some node has answered. */
        void answered() {
            if (answered.compareAndSet(false, true)) {
                firstAnswer.record(clock.nanoTime() - foundNs);
            }
        }

        /** Every node has answered or was given up. Only the first time counts: a block may go out again. */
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
