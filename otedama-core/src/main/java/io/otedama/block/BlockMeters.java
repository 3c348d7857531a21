package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.job.Solution;
import io.otedama.metrics.BlockSubmissionEvent;
import io.otedama.metrics.FlightEvents;
import io.otedama.operation.Operation;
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
@Internal
public final class BlockMeters {
    /** A rejected block is reported as a problem for this long, or until another block is accepted. */
    private static final long REJECTION_REPORT_NS = TimeUnit.DAYS.toNanos(1);

    private final PoolClock clock;
    private final Counter found;
    private final Counter accepted;
    private final Counter rejected;
    private final Counter unanswered;
    private final LatencyRecorder firstResponse;
    private final LatencyRecorder allResponses;
    private volatile @Nullable Rejection rejection;

    private record Rejection(String message, long atNs) {}

    public BlockMeters(MetricsSink sink, PoolClock clock) {
        this.clock = clock;
        found = sink.counter("block.found", "Distinct hashes that met the network target");
        accepted = sink.counter("block.submissions.accepted", "Blocks that at least one node accepted");
        rejected = sink.counter("block.submissions.refused", "Blocks that every node rejected");
        unanswered = sink.counter(
                "block.submissions.unanswered",
                "Blocks that no node accepted and at least one node did not respond to");
        firstResponse =
                sink.latency("block.first.answer.latency", "Time from finding a block to the first node's response");
        allResponses =
                sink.latency("block.all.answers.latency", "Time from finding a block to the last node's response");
    }

    /** Returns a problem if every node recently rejected a block, and null otherwise. */
    public @Nullable ComponentHealth health() {
        Rejection last = rejection;
        return last == null || clock.nanoTime() - last.atNs > REJECTION_REPORT_NS
                ? null
                : ComponentHealth.degraded("found blocks", last.message)
                        .dueTo(
                                HealthCode.BLOCK_REJECTED,
                                "Search the log for REJECTED and its reason, run " + Operation.CHECK.command()
                                        + ", and keep the block's file.");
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
        private final AtomicBoolean hasResponse = new AtomicBoolean();
        private final AtomicBoolean finished = new AtomicBoolean();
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
        void onResponse() {
            if (hasResponse.compareAndSet(false, true)) {
                firstResponse.record(clock.nanoTime() - foundNs);
            }
        }

        /**
         * Records that every node has responded or timed out. Only the first call counts, because a block may be
         * resubmitted.
         */
        void end(SubmissionReport report) {
            if (!finished.compareAndSet(false, true)) {
                return;
            }
            allResponses.record(clock.nanoTime() - foundNs);
            (report.isAccepted() ? accepted : report.isRefused() ? rejected : unanswered).increment();
            if (report.isAccepted()) {
                rejection = null;
            } else if (report.isRefused()) {
                List<String> reasons = report.answers().values().stream()
                        .map(SubmitResult::reason)
                        .distinct()
                        .toList();
                rejection = new Rejection(
                        "at height " + solution.job().height() + ": " + String.join(", ", reasons), clock.nanoTime());
            }
            if (recording != null) {
                recording.end(
                        solution.blockHash().toString(), solution.job().height(), report.nodes(), report.isAccepted());
            }
        }
    }
}
