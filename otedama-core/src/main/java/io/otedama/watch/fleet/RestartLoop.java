package io.otedama.watch.fleet;

import java.util.concurrent.TimeUnit;

/**
 * Whether a worker keeps pausing, as when it overheats. The longest pause of a series is forgiven, and the others must take over a
 * tenth of the time. Not thread-safe.
 *
 * <p>A loop ends after nine times its pause without another, but after at least 30 minutes and at most two hours.
 */
final class RestartLoop {
    /** A longer pause is an outage, such as curtailment or a repair, for which the worker is offline instead. */
    static final long MAX_PAUSE_MS = TimeUnit.HOURS.toMillis(1);

    private static final double RUNNING_PER_PAUSE = 9;
    private static final double MAX_EXCESS_MS = 210_000;
    private static final double MIN_STEADY_MS = 30 * 60_000;
    private static final double MAX_STEADY_MS = 120 * 60_000;

    /** The weight that earlier cycles keep with each new one. */
    private static final double FADE = 0.9;

    private boolean isLooping;
    private double steadyMs;
    private double longestMs;

    /** The paused time beyond that tenth. */
    private double excessMs;

    private double seriesMs;
    private double cyclesRunningMs;
    private double cyclesMs;

    void add(double runningMs, double pausedMs) {
        if (pausedMs > MAX_PAUSE_MS) {
            return;
        }
        steadyMs += runningMs;
        // Between two rare shares there can be many cycles.
        if (runningMs > RUNNING_PER_PAUSE * pausedMs
                && steadyMs > Math.min(MAX_STEADY_MS, Math.max(MIN_STEADY_MS, RUNNING_PER_PAUSE * longestMs))) {
            clear();
        }
        if (pausedMs > 0) {
            addPause(pausedMs);
        }
    }

    private void addPause(double pausedMs) {
        double gainMs = Math.min(pausedMs, longestMs) - steadyMs / RUNNING_PER_PAUSE;
        // Two outages that have each been reported are no loop yet.
        excessMs += pausedMs < FleetWatch.DEFAULT_SILENCE_MS ? gainMs : Math.min(gainMs, MAX_EXCESS_MS / 2);
        if (excessMs <= 0 && !isLooping) {
            clear();
        } else {
            cyclesRunningMs = FADE * cyclesRunningMs + steadyMs;
            cyclesMs = FADE * cyclesMs + steadyMs + pausedMs;
        }
        isLooping |= excessMs >= MAX_EXCESS_MS;
        seriesMs += steadyMs + pausedMs;
        longestMs = Math.max(FADE * longestMs, pausedMs);
        steadyMs = 0;
    }

    void clear() {
        isLooping = false;
        steadyMs = 0;
        longestMs = 0;
        excessMs = 0;
        seriesMs = 0;
        cyclesRunningMs = 0;
        cyclesMs = 0;
    }

    boolean isLooping() {
        return isLooping;
    }

    /** Returns whether the latest pauses take enough time for a loop, even if they are still too few to prove one. */
    boolean isSuspected() {
        return excessMs > 0;
    }

    /** Returns the time since the first pause began. */
    double lengthMs() {
        return seriesMs + steadyMs;
    }

    /** Returns the part of the time in which the worker runs. */
    double dutyCycle() {
        return isLooping ? cyclesRunningMs / cyclesMs : 1;
    }

    /** Returns whether a silence may be part of the loop, in which a short run can pass without a share. */
    boolean explains(long silentMs) {
        return isLooping && silentMs < 3 * longestMs;
    }
}
