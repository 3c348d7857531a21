package io.otedama.bench.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.ShareKind;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LatencyHistogram;
import java.util.stream.LongStream;

/** The counters of one event loop during one phase of a load test. Used by one thread at a time. */
public final class Tally {
    /** The index under which this and all higher error codes are counted. */
    static final int OTHER_CODES = 63;

    /**
     * Nanoseconds from each share's scheduled time to its response, or to the end of the phase if it was never sent.
     */
    public final LatencyHistogram latency = new LatencyHistogram();

    final LatencyHistogram serviceTime = new LatencyHistogram();
    final long[] responsesByCode = new long[OTHER_CODES + 1];
    /** Submits of all kinds. */
    public long submitted;

    /** Responses that accepted an invalid share or rejected a valid one. */
    public long unexpected;

    /** Submits whose connection closed before the response. */
    public long lost;

    /** Responses that matched no outstanding submit. */
    public long unsolicited;

    /** Connections that the server closed. */
    public long disconnects;

    /** A description of one unexpected response; empty if there was none. */
    public String example = "";

    /**
     * Counts the response to a submit.
     *
     * @param code 0 if the share was accepted, otherwise the error code
     */
    void recordResponse(Miner.Submit submit, int code, String message) {
        long nowNs = System.nanoTime();
        responsesByCode[code >= 0 && code < OTHER_CODES ? code : OTHER_CODES]++;
        if ((submit.kind == ShareKind.GOOD) != (code == 0)) {
            unexpected++;
            example = example.isEmpty()
                    ? submit.kind + " was answered " + (code == 0 ? "yes" : code + " " + message)
                    : example;
        }
        latency.add(nowNs - submit.dueNs, 1);
        serviceTime.add(nowNs - submit.sentNs, 1);
    }

    /** Adds the counters of another tally. */
    public void add(Tally other) {
        latency.add(other.latency);
        serviceTime.add(other.serviceTime);
        submitted += other.submitted;
        for (int i = 0; i < responsesByCode.length; i++) {
            responsesByCode[i] += other.responsesByCode[i];
        }
        unexpected += other.unexpected;
        lost += other.lost;
        unsolicited += other.unsolicited;
        disconnects += other.disconnects;
        example = example.isEmpty() ? other.example : example;
    }

    /** Returns the number of accepted shares. */
    public long accepted() {
        return responsesByCode[0];
    }

    /** Returns the number of responses to submits, whether accepted or rejected. */
    public long responses() {
        return LongStream.of(responsesByCode).sum();
    }

    ObjectNode rejectedByCode() {
        ObjectNode node = BenchResult.object();
        for (int code = 1; code < responsesByCode.length; code++) {
            if (responsesByCode[code] > 0) {
                String name = code == OTHER_CODES ? "other" : Integer.toString(code);
                node.put(name, responsesByCode[code]);
            }
        }
        return node;
    }
}
