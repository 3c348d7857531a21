package io.otedama.metrics;

import io.otedama.annotation.Internal;
import io.otedama.internal.Unsigned128;

/**
 * Estimates the hashrate of a worker, an account or the pool from its credited shares, as exponential moving averages
 * over several windows.
 *
 * <p>Each window has a time constant T and a decaying sum of work S. A share with work w that arrives dt after the
 * previous one updates the sum to {@code S * exp(-dt / T) + w}. The hashrate at a time dt after the last share is
 * {@code S * exp(-dt / T) / (T * (1 - exp(-t / T)))}.
 *
 * <p>Here t is the time since the first share. The divisor is ckpool's bias correction; without it, a miner that
 * started five minutes ago would show 8% of its hashrate in the one-hour window. The first share only starts the clock,
 * because its work was done earlier, so the estimate is unbiased from the start. t is at least {@value
 * #MIN_OBSERVED_MS} ms, since two shares in quick succession are not a measurement.
 *
 * <p>Shares are measured in {@link io.otedama.chain.Work}, which is expected hashes, so this works for every algorithm.
 * With n shares per window, the relative standard deviation is about 1 / sqrt(2 n).
 *
 * <p>Times are milliseconds on any clock that the writer and readers share. With the share records' timestamps,
 * replaying them after a restart reproduces the state exactly. A clock that steps back counts as no elapsed time.
 *
 * <p>One thread adds shares, without allocating. Any thread may read without blocking the writer.
 */
@Internal
public final class HashrateEstimate extends SeqLocked {
    /** The minimum averaging period, in milliseconds. */
    public static final long MIN_OBSERVED_MS = 10_000;

    private static final HashrateWindow[] WINDOWS = HashrateWindow.values();

    private final double[] decayed = new double[WINDOWS.length];
    private long lastMs;

    /** The time elapsed since the first share, ignoring backward clock steps; -1 before the first share. */
    private long observedMs = -1;

    public HashrateEstimate() {}

    /**
     * Adds one credited share. Call it only from the single writer thread.
     *
     * @param timeMs when the share was credited
     * @param workHi the upper 64 bits of its work
     * @param workLo the lower 64 bits, unsigned
     */
    public void add(long timeMs, long workHi, long workLo) {
        long stamp = beginWrite();
        if (observedMs < 0) {
            observedMs = 0;
        } else {
            advance(Math.max(timeMs - lastMs, 0));
            double work = Unsigned128.toDouble(workHi, workLo);
            for (int i = 0; i < decayed.length; i++) {
                decayed[i] += work;
            }
        }
        lastMs = timeMs;
        endWrite(stamp);
    }

    private void advance(long elapsedMs) {
        if (elapsedMs == 0) {
            return;
        }
        observedMs += elapsedMs;
        for (int i = 0; i < decayed.length; i++) {
            decayed[i] *= Math.exp(-elapsedMs / (double) WINDOWS[i].millis());
        }
    }

    /** Returns the hashrate in hashes per second at {@code nowMs}, or 0 before the second share. Thread-safe. */
    public double hashesPerSecond(HashrateWindow window, long nowMs) {
        while (true) {
            long stamp = beginRead();
            double sum = decayed[window.slot()];
            long last = lastMs;
            long observed = observedMs;
            if (endRead(stamp)) {
                return rate(sum, window.millis(), observed, Math.max(nowMs - last, 0));
            }
            Thread.onSpinWait();
        }
    }

    /** Returns the hashrates of all windows at {@code nowMs}. Thread-safe; allocates. */
    public HashrateSnapshot snapshot(long nowMs) {
        return new HashrateSnapshot(
                hashesPerSecond(HashrateWindow.ONE_MINUTE, nowMs),
                hashesPerSecond(HashrateWindow.FIVE_MINUTES, nowMs),
                hashesPerSecond(HashrateWindow.ONE_HOUR, nowMs),
                hashesPerSecond(HashrateWindow.ONE_DAY, nowMs));
    }

    private static double rate(double sum, long windowMs, long observedMs, long idleMs) {
        if (observedMs < 0) {
            return 0;
        }
        double windows = (double) Math.max(observedMs + idleMs, MIN_OBSERVED_MS) / windowMs;
        double biasCorrection = -Math.expm1(-windows);
        return sum * Math.exp(-(double) idleMs / windowMs) / (windowMs / 1e3 * biasCorrection);
    }
}
