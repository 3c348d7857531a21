package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.error.ErrorHandler;
import io.otedama.host.HostMetrics;
import io.otedama.host.LoggedErrors;
import io.otedama.metrics.TeeMetrics;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.spi.MetricsSink;
import io.otedama.watch.status.StatusMetrics;
import io.otedama.watch.status.StatusSeries;
import java.util.Optional;
import java.util.function.Supplier;

/** Reports health to the application's metrics sinks while no engine does: on a follower, and after a failure. */
public final class HostStatus {
    private HostStatus() {}

    /** Returns empty if the application has no sink. */
    public static Optional<StatusMetrics> of(PoolSettings settings, Supplier<PoolHealth> health) {
        ErrorHandler errors = new LoggedErrors();
        return settings.plugins().host().metrics().stream()
                .<MetricsSink>map(sink -> new HostMetrics(sink, errors))
                .reduce(TeeMetrics::new)
                .map(sink -> new StatusMetrics(sink, () -> StatusSeries.of(health.get()), errors));
    }
}
