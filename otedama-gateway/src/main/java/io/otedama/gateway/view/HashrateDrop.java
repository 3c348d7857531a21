package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Work;
import io.otedama.metrics.HashrateSnapshot;
import io.otedama.metrics.HashrateWindow;
import org.jspecify.annotations.Nullable;

/**
 * A fall of a worker's hashrate below its average of the last day that luck cannot explain, as when a hashboard fails.
 *
 * <p>Shares arrive as a Poisson process, so a moving average over n expected shares has a relative standard deviation
 * of 1 / sqrt(2 n). The chance that it lies k deviations too low is at most exp(-k * k / 2), however few shares there
 * are. At six deviations, that is one reading in 65 million.
 *
 * @param percent how far the hashrate lies below the usual one
 * @param usualHashrate the average of the last day, in hashes per second
 */
public record HashrateDrop(double percent, double usualHashrate) {
    private static final double MIN_DEVIATIONS = 6;

    /** Smaller changes are normal: firmware adjusts the clock to the temperature. */
    private static final double MIN_DROP = 0.2;

    /**
     * Returns the worker's drop; null if there is none.
     *
     * @param multiplier the share multiplier of the proof-of-work algorithm
     */
    static @Nullable HashrateDrop of(WorkerSnapshot worker, long multiplier, long nowMillis) {
        Difficulty difficulty = worker.difficulty();
        if (difficulty == null || WorkerStatus.of(worker, nowMillis) != WorkerStatus.ONLINE) {
            return null;
        }
        double lastShare =
                Work.of(difficulty.toTarget(multiplier)).toBigInteger().doubleValue();
        double averageShare = worker.activity().creditedHashes() / worker.acceptedShares();
        // After vardiff has lowered the difficulty, the averages still consist of fewer and larger shares.
        return of(worker.hashrate(), Math.max(lastShare, averageShare));
    }

    /** The five-minute average shows a large drop soon. Only the hourly one has enough shares to show a small drop. */
    static @Nullable HashrateDrop of(HashrateSnapshot rate, double hashesPerShare) {
        double usual = rate.oneDay();
        if (usual <= 0 || rate.fiveMinutes() > usual * (1 - MIN_DROP)) {
            return null; // This also ends the mark once the worker has recovered, while its hourly average still lags.
        }
        double sharesPerSecond = usual / hashesPerShare;
        double recentDrop = 1 - rate.fiveMinutes() / usual;
        double hourlyDrop = 1 - rate.oneHour() / usual;
        if (isSignificant(recentDrop, sharesPerSecond, HashrateWindow.FIVE_MINUTES)) {
            return rounded(recentDrop, usual);
        }
        return isSignificant(hourlyDrop, sharesPerSecond, HashrateWindow.ONE_HOUR) ? rounded(hourlyDrop, usual) : null;
    }

    private static boolean isSignificant(double drop, double sharesPerSecond, HashrateWindow window) {
        double expectedShares = sharesPerSecond * window.millis() / 1_000;
        return drop >= MIN_DROP && drop * Math.sqrt(2 * expectedShares) >= MIN_DEVIATIONS;
    }

    private static HashrateDrop rounded(double drop, double usual) {
        return new HashrateDrop(Math.round(drop * 1_000) / 10.0, usual);
    }
}
