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
    /** Shares that the server accepted. */
    public long accepted() {
        return tally.accepted();
    }

    /** Submits of every kind. */
    public long submitted() {
        return tally.submitted;
    }

    /** Accepted per second. */
    public double acceptedPerSecond() {
        return accepted() / seconds;
    }

    /** Nanoseconds from the time that a share was due to its answer; in a saturating phase every share is due when it is sent. */
    public LatencyHistogram latency() {
        return tally.latency;
    }

    /** Microseconds of the server's processors per accepted share; NaN when unknown. */
    public double serverMicrosPerShare() {
        return serverCpuNs < 0 || accepted() == 0 ? Double.NaN : serverCpuNs / 1e3 / accepted();
    }

    /** Processors that this process kept busy. */
    public double generatorCores() {
        return generatorCpuNs / 1e9 / seconds;
    }

    /** Processors that the server kept busy; NaN when unknown. */
    public double serverCores() {
        return serverCpuNs < 0 ? Double.NaN : serverCpuNs / 1e9 / seconds;
    }

    /** For a report: numbers carry their unit at the end of their name. */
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
        node.set("sentToAnswerMicros", tally.service.toJson());
        if (serverCpuNs >= 0) {
            node.put("serverCpuMicrosPerShare", round(serverMicrosPerShare()));
            node.put("serverCpuSecondsPerMillionShares", round(serverMicrosPerShare()));
            node.put("serverCores", round(serverCores()));
        }
        node.put("generatorCores", round(generatorCores()));
        return node;
    }
}
