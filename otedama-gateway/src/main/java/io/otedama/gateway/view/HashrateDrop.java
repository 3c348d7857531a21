package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.metrics.WorkerCondition;
import org.jspecify.annotations.Nullable;

/**
 * How far an underperforming worker has fallen.
 *
 * @param percent how far the hashrate lies below the usual one
 * @param usualHashrate the average of the day before the drop, in hashes per second
 */
public record HashrateDrop(double percent, double usualHashrate) {
    /** Returns null unless the worker is online and underperforming. */
    static @Nullable HashrateDrop of(WorkerSnapshot worker, long nowMillis) {
        WorkerCondition condition = worker.activity().condition();
        if (condition.state() != WorkerCondition.State.UNDERPERFORMING
                || WorkerStatus.of(worker, nowMillis) != WorkerStatus.ONLINE) {
            return null;
        }
        double drop = 1 - condition.hashrate() / condition.usualHashrate();
        return new HashrateDrop(Math.round(drop * 1_000) / 10.0, condition.usualHashrate());
    }
}
