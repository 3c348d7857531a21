package io.otedama.bench.attack;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.load.Tally;
import io.otedama.bench.run.BenchResult;

/**
 * What the honest miners got in one phase. Immutable.
 *
 * @param seconds how long it lasted
 * @param tally of the phase itself
 * @param all the same, with the time in which its last answers came
 * @param unanswered submits whose answers never came
 * @param serverCores processors that the pool kept busy, NaN where that is not known: other than times, these hardly depend on what
 *     else the machine does
 * @param hiccupMillis how late the machine let threads run, p99
 */
record HonestPhase(double seconds, Tally tally, Tally all, int unanswered, double serverCores, double hiccupMillis) {
    /** Shares per second that were accepted while the phase lasted. */
    double acceptedPerSecond() {
        return tally.accepted() / seconds;
    }

    /** From when a share was due to its answer. */
    double p99Millis() {
        return all.latency.micros(99) / 1e3;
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
        return BenchResult.object()
                .put("seconds", round(seconds))
                .put("submitted", tally.submitted)
                .put("accepted", tally.accepted())
                .put("acceptedPerSecond", round(acceptedPerSecond()))
                .put("acceptedLate", all.accepted() - tally.accepted())
                .put("unheard", unheard())
                .put("unasked", all.unasked)
                .put("wronglyRejected", all.unexpected)
                .put("disconnects", all.disconnects)
                .put("example", all.example)
                .set("latencyMicros", tally.latency.toJson());
    }
}
