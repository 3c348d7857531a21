package io.otedama.bench.attack;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.load.Tally;
import io.otedama.bench.run.BenchResult;

/**
 * The honest miners' results in one phase. Immutable.
 *
 * @param seconds duration of the phase
 * @param tally the counts of submits and responses within the phase
 * @param all the same counts, including responses that arrived after the phase ended
 * @param unanswered submits that never got a response
 * @param serverCores CPU cores that the pool kept busy, NaN if unknown; unlike latencies, this hardly depends on other
 *     load on the host
 * @param hiccupMillis p99 of the host's scheduling delay
 */
record HonestPhase(double seconds, Tally tally, Tally all, int unanswered, double serverCores, double hiccupMillis) {
    /** Returns the rate of shares that were accepted within the phase. */
    double acceptedPerSecond() {
        return tally.accepted() / seconds;
    }

    /** Returns the p99 of the time from a share's scheduled time to its response. */
    double p99Millis() {
        return all.latency.micros(99) / 1e3;
    }

    /** Returns the number of shares without a response, because their connection closed or the pool never replied. */
    long withoutResponse() {
        return unanswered + all.lost;
    }

    /** Returns whether every share was accepted with exactly one response, and no miner was disconnected. */
    boolean isFlawless() {
        return withoutResponse() + all.unsolicited + all.unexpected + all.disconnects == 0
                && all.responses() == all.submitted;
    }

    String flaws() {
        return "honest: " + withoutResponse() + " without a response, " + all.unsolicited + " unsolicited responses, "
                + all.unexpected + " wrongly rejected, " + all.disconnects + " disconnected";
    }

    /** Returns this phase for the JSON report. */
    ObjectNode toJson() {
        return BenchResult.object()
                .put("seconds", round(seconds))
                .put("submitted", tally.submitted)
                .put("accepted", tally.accepted())
                .put("acceptedPerSecond", round(acceptedPerSecond()))
                .put("acceptedLate", all.accepted() - tally.accepted())
                .put("unheard", withoutResponse())
                .put("unasked", all.unsolicited)
                .put("wronglyRejected", all.unexpected)
                .put("disconnects", all.disconnects)
                .put("example", all.example)
                .set("latencyMicros", tally.latency.toJson());
    }
}
