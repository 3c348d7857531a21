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
    /** The fraction of the baseline rate of accepted shares that must remain during an attack. */
    public static final double MIN_RATE_RATIO = 0.95;

    /** The maximum factor by which an attack may increase the baseline p99 latency. */
    public static final double MAX_LATENCY_RATIO = 10;

    /** The maximum growth of the pool's heap during an attack. */
    public static final long MAX_HEAP_GROWTH_BYTES = 128L << 20;

    /** With fewer messages, their cost is below the resolution of the CPU clock. */
    private static final long MIN_MESSAGES = 1_000;

    private static final double MIB = 1 << 20;

    /**
     * The measurements of one attack.
     *
     * @param quiet the honest miners' results just before the attack, as a baseline
     * @param under the honest miners' results during the attack
     * @param heap the pool's memory
     */
    public record Outcome(HonestPhase quiet, HonestPhase under, AttackCount count, Heap heap) {
        /** Returns the rate of accepted shares as a fraction of the baseline. */
        public double rateRatio() {
            return under.acceptedPerSecond() / quiet.acceptedPerSecond();
        }

        /** Returns the p99 latency as a multiple of the baseline. */
        public double latencyRatio() {
            return under.p99Millis() / quiet.p99Millis();
        }

        /**
         * Returns the pool's CPU time in microseconds per attacker message, or per connection attempt if there were
         * more of those; NaN if there were too few to measure.
         */
        public double cpuMicrosPerMessage() {
            long messages = Math.max(count.messages, count.attempts);
            if (messages < MIN_MESSAGES) {
                return Double.NaN;
            }
            return (under.serverCores() - quiet.serverCores()) * under.seconds() * 1e6 / messages;
        }

        /** Returns whether the pool withstood the attack. */
        public boolean withstood() {
            return rateRatio() >= MIN_RATE_RATIO
                    && latencyRatio() <= MAX_LATENCY_RATIO
                    && under.isFlawless()
                    && heap.growthBytes() <= MAX_HEAP_GROWTH_BYTES;
        }
    }

    /**
     * The pool's live heap in bytes before, during and after an attack; {@code ServerHeap.UNKNOWN} if unknown.
     *
     * @param under the live heap during the attack
     * @param residentBytes resident memory of the process during the attack
     */
    public record Heap(long quiet, long under, long after, long residentBytes) {
        /** Returns the heap growth during the attack; 0 if unknown. */
        public long growthBytes() {
            return quiet < 0 || under < 0 ? 0 : under - quiet;
        }
    }

    static double mebibytes(long bytes) {
        return bytes < 0 ? bytes : round(bytes / MIB);
    }

    /** Returns whether the pool withstood the attack; also true if it was skipped. */
    boolean passed() {
        return outcome == null || outcome.withstood();
    }

    /** Returns the verdict for the table's last column. */
    public String verdict() {
        return outcome == null ? "skipped" : outcome.withstood() ? "OK" : "NOT";
    }

    /** Returns this row for the JSON report. */
    ObjectNode toJson() {
        ObjectNode json = BenchResult.object();
        json.put("attack", attack.toString())
                .put("description", attack.description)
                .put("verdict", verdict());
        if (outcome != null) {
            json.put("acceptedPercentOfQuiet", round(100 * outcome.rateRatio()));
            json.put("p99Ratio", round(outcome.latencyRatio()));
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
