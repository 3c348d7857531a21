package io.otedama.bench.attack;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.load.LoadReport;
import io.otedama.bench.load.Tally;

/**
 * What the honest miners got in one phase. Immutable.
 *
 * @param seconds how long it lasted
 * @param tally of the phase itself
 * @param all the same, with the time in which its last answers came
 * @param unanswered submits whose answers never came
 */
record HonestPhase(double seconds, Tally tally, Tally all, int unanswered) {
    /** Shares per second that were accepted while the phase lasted. */
    double acceptedPerSecond() {
        return tally.accepted() / seconds;
    }

    /** From when a share was due to its answer. */
    double p99Millis() {
        return all.latency.getValueAtPercentile(99) / 1e6;
    }

    /** Shares without an answer: their connection was ended, or the pool said nothing. */
    long unheard() {
        return unanswered + all.lost;
    }

    /** Every share was answered once, with yes, and nobody was sent away. */
    boolean isFlawless() {
        return unheard() + all.unasked + all.unexpected + all.disconnects == 0 && all.answers() == all.submitted;
    }

    String flaws() {
        return "honest: " + unheard() + " unheard, " + all.unasked + " unasked, " + all.unexpected
                + " wrongly rejected, " + all.disconnects + " sent away";
    }

    /** For a report. */
    ObjectNode toJson() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("seconds", LoadReport.round(seconds))
                .put("submitted", tally.submitted)
                .put("accepted", tally.accepted())
                .put("acceptedPerSecond", LoadReport.round(acceptedPerSecond()))
                .put("acceptedLate", all.accepted() - tally.accepted())
                .put("unheard", unheard())
                .put("unasked", all.unasked)
                .put("wronglyRejected", all.unexpected)
                .put("disconnects", all.disconnects)
                .put("example", all.example)
                .set("latencyMicros", LoadReport.quantiles(tally.latency));
    }
}
