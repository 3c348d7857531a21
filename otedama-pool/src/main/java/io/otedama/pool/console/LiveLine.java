package io.otedama.pool.console;

import io.otedama.PoolSnapshot;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.Amount;
import io.otedama.chain.Difficulty;
import io.otedama.spi.MiningJob;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the status line that the demo redraws in a terminal: hashrate, shares, difficulty and blocks. */
public final class LiveLine {
    private LiveLine() {}

    /**
     * Returns the status line.
     *
     * @param multiplier the algorithm's share multiplier
     */
    public static String text(PoolSnapshot pool, long multiplier, int blocks, long paid) {
        return String.format(
                Locale.ROOT,
                "%s  shares %d (+%d rejected)  block difficulty %s  blocks %d  reward %s",
                hashrate(pool.hashrate().oneMinute()),
                accepted(pool),
                rejected(pool),
                difficulty(pool.job(), multiplier),
                blocks,
                Amount.toCoins(paid));
    }

    public static long accepted(PoolSnapshot pool) {
        return pool.workers().stream().mapToLong(WorkerSnapshot::acceptedShares).sum();
    }

    public static long rejected(PoolSnapshot pool) {
        return pool.workers().stream().mapToLong(WorkerSnapshot::rejectedShares).sum();
    }

    private static String difficulty(@Nullable MiningJob job, long multiplier) {
        return job == null
                ? "-"
                : Difficulty.ofTarget(job.networkTarget(), multiplier).toString();
    }

    /** Formats a hashrate with an SI prefix, such as 1.23 MH/s. */
    public static String hashrate(double hashesPerSecond) {
        String prefixes = " kMGTPE";
        int step = 0;
        double value = hashesPerSecond;
        while (value >= 1_000 && step < prefixes.length() - 1) {
            value /= 1_000;
            step++;
        }
        return String.format(
                Locale.ROOT,
                "%.2f %sH/s",
                value,
                prefixes.substring(step, step + 1).strip());
    }
}
