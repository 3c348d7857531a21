package io.otedama.bench.load;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;

/**
 * The measurements of one phase of a run.
 *
 * @param seconds its duration
 * @param connections still open at its end, excluding slow readers
 * @param serverCpuNs CPU time of the server; -1 if its processes are unknown
 * @param generatorCpuNs CPU time of this process
 */
public record Measurement(
        Pace pace, double seconds, Tally tally, int connections, long serverCpuNs, long generatorCpuNs) {
    /** Returns the number of shares that the server accepted. */
    public long accepted() {
        return tally.accepted();
    }

    /** Returns the number of submits of all kinds. */
    public long submitted() {
        return tally.submitted;
    }

    /** Returns the accepted shares per second. */
    public double acceptedPerSecond() {
        return accepted() / seconds;
    }

    /**
     * Returns the nanoseconds from each share's scheduled time to its response. In a saturating phase, a share's
     * scheduled time is when it is sent.
     */
    public LatencyHistogram latency() {
        return tally.latency;
    }

    /** Returns the server's CPU time per accepted share, in microseconds; NaN if unknown. */
    public double serverMicrosPerShare() {
        return serverCpuNs < 0 || accepted() == 0 ? Double.NaN : serverCpuNs / 1e3 / accepted();
    }

    /** Returns the number of CPU cores that this process kept busy. */
    public double generatorCores() {
        return generatorCpuNs / 1e9 / seconds;
    }

    /** Returns the number of CPU cores that the server kept busy; NaN if unknown. */
    public double serverCores() {
        return serverCpuNs < 0 ? Double.NaN : serverCpuNs / 1e9 / seconds;
    }

    /** Returns this measurement for the JSON report, with units at the end of the field names. */
    public ObjectNode toJson() {
        ObjectNode node = BenchResult.object();
        node.put("pace", pace.toString());
        node.put("seconds", round(seconds));
        node.put("connections", connections);
        node.put("submitted", submitted());
        node.put("submitsPerSecond", round(submitted() / seconds));
        node.put("accepted", accepted());
        node.put("acceptedPerSecond", round(acceptedPerSecond()));
        node.set("rejectedByCode", tally.rejectedByCode());
        node.put("unexpectedVerdicts", tally.unexpected);
        if (!tally.example.isEmpty()) {
            node.put("unexpectedExample", tally.example);
        }
        node.put("disconnects", tally.disconnects);
        node.put("lostAnswers", tally.lost);
        node.set("latencyMicros", tally.latency.toJson());
        node.set("sentToAnswerMicros", tally.serviceTime.toJson());
        if (serverCpuNs >= 0) {
            node.put("serverCpuMicrosPerShare", round(serverMicrosPerShare()));
            node.put("serverCpuSecondsPerMillionShares", round(serverMicrosPerShare()));
            node.put("serverCores", round(serverCores()));
        }
        node.put("generatorCores", round(generatorCores()));
        return node;
    }
}
