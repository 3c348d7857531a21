package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Work;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Explains to a miner why a worker has its current difficulty. */
final class DifficultyExplanation {
    /** A dead worker's average decays without reaching zero, and would predict ever longer gaps. */
    private static final double MAX_SHARE_GAP_SECONDS = 30 * 86_400;

    private DifficultyExplanation() {}

    /**
     * Returns the explanation as text for the miner.
     *
     * @param multiplier the share multiplier of the proof-of-work algorithm
     */
    static String explain(WorkerSnapshot worker, long multiplier) {
        return (worker.activity().difficultyNotice() + " " + explainCurrent(worker, multiplier)).strip();
    }

    private static String explainCurrent(WorkerSnapshot worker, long multiplier) {
        Difficulty fixed = worker.fixedDifficulty();
        if (fixed != null) {
            return "The operator fixed it at " + fixed
                    + ", so vardiff does not apply. The pool's limits and the network difficulty still do.";
        }
        Difficulty difficulty = worker.difficulty();
        if (difficulty == null) {
            return "It has no credited share yet. It starts at the difficulty that it requested (d=, suggest_difficulty), its previous difficulty, or the pool's default, and vardiff adjusts that from the first shares on.";
        }
        double rate = worker.hashrate().fiveMinutes() > 0
                ? worker.hashrate().fiveMinutes()
                : worker.hashrate().oneHour();
        double work = Work.of(difficulty.toTarget(multiplier)).toBigInteger().doubleValue();
        String cost = "A share of difficulty " + difficulty + " takes " + formatHashes(work) + " on average";
        return rate * MAX_SHARE_GAP_SECONDS < work
                ? cost
                        + ". There are not enough recent shares to estimate its hashrate, so the difficulty stays as it is."
                : cost + ". At " + formatHashes(rate) + " per second that is one share every "
                        + formatDuration(work / rate)
                        + ". Under vardiff, the pool adjusts the difficulty when shares arrive clearly faster or slower than its target.";
    }

    static String formatHashes(double hashes) {
        String[] units = {"hashes", "kilohashes", "megahashes", "gigahashes", "terahashes", "petahashes", "exahashes"};
        int unit = 0;
        double value = hashes;
        while (value >= 1000 && unit < units.length - 1) {
            value /= 1000;
            unit++;
        }
        return String.format(Locale.ROOT, value >= 100 ? "%.0f %s" : "%.2f %s", value, units[unit]);
    }

    private static String formatDuration(double seconds) {
        return seconds >= 120
                ? String.format(Locale.ROOT, "%.0f minutes", seconds / 60)
                : String.format(Locale.ROOT, seconds >= 10 ? "%.0f seconds" : "%.1f seconds", seconds);
    }

    /** Returns the percentage rounded to two decimal places, or null if {@code whole} is not positive. */
    static @Nullable Double percent(double part, double whole) {
        return whole <= 0 ? null : Math.round(part / whole * 10_000) / 100.0;
    }
}
