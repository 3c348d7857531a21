package io.otedama.bench.attack;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.BenchResult;
import org.jspecify.annotations.Nullable;

/**
 * The result of one attack. Immutable.
 *
 * @param outcome null if the attack was skipped
 */
record AttackRow(Attack attack, @Nullable Outcome outcome) {
    /** Of the quiet time's rate of accepted shares, what must be left. */
    public static final double LEAST_RATE = 0.95;

    /** Of the quiet time's p99, what an attack may make of it. */
    public static final double MOST_LATENCY = 10;

    /** What a pool's heap may grow by while it is attacked. */
    public static final long MOST_HEAP_GROWTH_BYTES = 128L << 20;

    /** Fewer messages drown in the ticks of CPU time. */
    private static final long LEAST_MESSAGES = 1_000;

    private static final double MIB = 1 << 20;

    /**
     * The measurements of one attack.
     *
     * @param quiet the honest miners' results just before the attack, as a baseline
     * @param under the honest miners' results during the attack
     * @param heap the pool's memory
     */
    public record Outcome(HonestPhase quiet, HonestPhase under, AttackCount count, Heap heap) {
        /** Accepted shares per second, of those in quiet time. */
        public double rate() {
            return under.acceptedPerSecond() / quiet.acceptedPerSecond();
        }

        /** The p99, in those of quiet time. */
        public double latency() {
            return under.p99Millis() / quiet.p99Millis();
        }

        /** Microseconds of the pool's processors that an attacker's message takes, or a connect where there are none; NaN when too few to tell. */
        public double cpuMicrosPerMessage() {
            long messages = Math.max(count.messages, count.attempts);
            if (messages < LEAST_MESSAGES) {
                return Double.NaN;
            }
            return (under.serverCores() - quiet.serverCores()) * under.seconds() * 1e6 / messages;
        }

        /** Whether the pool held. */
        public boolean isGood() {
            return rate() >= LEAST_RATE
                    && latency() <= MOST_LATENCY
                    && under.isFlawless()
                    && heap.growthBytes() <= MOST_HEAP_GROWTH_BYTES;
        }
    }

    /**
     * The pool's live heap in bytes before, during and after an attack; {@code ServerHeap.UNKNOWN} if unknown.
     *
     * @param under the live heap during the attack
     * @param residentBytes resident memory of the process during the attack
     */
    public record Heap(long quiet, long under, long after, long residentBytes) {
        /** What the attack added; 0 where nothing is known. */
        public long growthBytes() {
            return quiet < 0 || under < 0 ? 0 : under - quiet;
        }
    }

    static double mebibytes(long bytes) {
        return bytes < 0 ? bytes : round(bytes / MIB);
    }

    /** Also of an attack that was not made. */
    boolean hasHeld() {
        return outcome == null || outcome.isGood();
    }

    /** The last column. */
    public String verdict() {
        return outcome == null ? "skipped" : outcome.isGood() ? "OK" : "NOT";
    }

    /** For a report. */
    ObjectNode toJson() {
        ObjectNode json = BenchResult.object();
        json.put("attack", attack.toString())
                .put("description", attack.description)
                .put("verdict", verdict());
        if (outcome != null) {
            json.put("acceptedPercentOfQuiet", round(100 * outcome.rate()));
            json.put("p99Ratio", round(outcome.latency()));
            json.set("quiet", outcome.quiet.toJson());
            json.set("under", outcome.under.toJson());
            json.putPOJO("attackers", outcome.count);
            json.put("serverCoresQuiet", round(outcome.quiet.serverCores()));
            json.put("serverCoresUnder", round(outcome.under.serverCores()));
            json.put("hiccupP99MillisQuiet", round(outcome.quiet.hiccupMillis()));
            json.put("hiccupP99MillisUnder", round(outcome.under.hiccupMillis()));
            json.put("serverCpuMicrosPerMessage", round(outcome.cpuMicrosPerMessage()));
            json.putObject("heap")
                    .put("quietMiB", mebibytes(outcome.heap.quiet))
                    .put("underMiB", mebibytes(outcome.heap.under))
                    .put("afterMiB", mebibytes(outcome.heap.after))
                    .put("residentMiB", mebibytes(outcome.heap.residentBytes));
        }
        return json;
    }
}
