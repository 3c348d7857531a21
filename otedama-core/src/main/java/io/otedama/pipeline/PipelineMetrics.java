package io.otedama.pipeline;

import io.otedama.metrics.HashrateEstimate;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.MetricsSink.LatencyRecorder;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The share pipeline's counters and latency recorders. Thread-safe. */
final class PipelineMetrics {
    private final Map<ShareVerdict, Counter> byVerdict = new EnumMap<>(ShareVerdict.class);
    final HashrateEstimate poolHashrate = new HashrateEstimate();
    final LatencyRecorder shareLatency;
    final Counter parked;
    final Counter records;

    /** Waiting time of the oldest share of each batch, from decoding to its verdict: one sample per batch, the longest. */
    final LatencyRecorder verdictLatency;

    /** From the verdicts of a batch to their records being durable: the same for all of it, so one sample per batch. */
    final LatencyRecorder journalLatency;

    /** From durable to on its way to the event loops, of the oldest share of each batch: one sample per batch. */
    final LatencyRecorder replyLatency;

    final LatencyRecorder flushLatency;
    final LatencyRecorder parkedLatency;
    final Counter journalFailures;

    /** When the batch began that is being written, 0 when none is. Written by the journal's thread. */
    private volatile long commitSinceNs;

    PipelineMetrics(MetricsSink sink) {
        for (ShareVerdict verdict : ShareVerdict.values()) {
            String name = verdict.name().toLowerCase(Locale.ROOT);
            byVerdict.put(verdict, sink.counter("shares." + name, "Shares with the result: " + verdict.message()));
        }
        shareLatency = sink.latency("share.latency", "Time from decoding a share until its response is queued");
        parked = sink.counter("pipeline.parked", "Shares that had to wait because the share queue was full");
        verdictLatency = sink.latency(
                "share.verdict.latency",
                "Time from decoding a share until it is accepted or rejected; the maximum of each batch");
        journalLatency = sink.latency(
                "share.journal.latency",
                "Time from validating a batch of shares until its journal records are durable");
        replyLatency = sink.latency(
                "share.reply.latency",
                "Time from a share's journal record being durable until its response is queued; the "
                        + "maximum of each batch");
        flushLatency = sink.latency("journal.flush.latency", "Duration of one journal flush, including fsync");
        parkedLatency =
                sink.latency("pipeline.parked.latency", "Time that a share waited for room in the full share queue");
        journalFailures = sink.counter(
                "journal.failures", "Batches that could not be written to the journal, in whole or in part");
        records = sink.counter("pipeline.records", "Journal records other than shares");
    }

    /** A batch is being written from now on. */
    void commitBegins(long nowNs) {
        commitSinceNs = nowNs == 0 ? 1 : nowNs;
    }

    void commitEnds() {
        commitSinceNs = 0;
    }

    /** How long the batch under way has taken so far, 0 when there is none. Thread-safe. */
    long commitNs(long nowNs) {
        long since = commitSinceNs;
        return since == 0 ? 0 : Math.max(0, nowNs - since);
    }

    void count(ShareVerdict verdict) {
        Objects.requireNonNull(byVerdict.get(verdict)).increment();
    }
}
