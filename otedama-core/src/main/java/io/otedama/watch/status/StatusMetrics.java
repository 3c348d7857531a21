package io.otedama.watch.status;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.SafeClose;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Series;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a changing set of series registered with a sink, whose reads get the values of the last refresh. Thread-safe. */
public final class StatusMetrics implements AutoCloseable {
    /** A third of the usual scrape interval. Each refresh runs every health check. */
    private static final long REFRESH_SECONDS = 5;

    private final MetricsSink sink;
    private final Supplier<StatusSeries> source;
    private final ErrorHandler errors;
    private final Map<Series, MetricsSink.Gauge> registered = new HashMap<>();
    private final Map<Series, Number> values = new ConcurrentHashMap<>();
    private @Nullable String reportedFailure;
    private boolean isClosed;

    public StatusMetrics(MetricsSink sink, Supplier<StatusSeries> source, ErrorHandler errors) {
        this.sink = sink;
        this.source = source;
        this.errors = errors;
    }

    /** Refreshes periodically until the scheduler is shut down. */
    public void refreshOn(ScheduledExecutorService scheduler) {
        var unused =
                scheduler.scheduleWithFixedDelay(this::refresh, REFRESH_SECONDS, REFRESH_SECONDS, TimeUnit.SECONDS);
    }

    /** Reads the source. While that fails, the series are removed, so that an old value does not pass for a current one. */
    public synchronized void refresh() {
        if (isClosed) {
            return;
        }
        try {
            show(source.get().values());
            reportedFailure = null;
        } catch (RuntimeException | Error e) { // An application's health check must not stop the pool.
            show(Map.of());
            if (!e.toString().equals(reportedFailure)) {
                reportedFailure = e.toString();
                errors.onError("health metrics", e, false);
            }
        }
    }

    /** Adds before it removes, so that a concurrent scrape finds every metric. */
    private void show(Map<Series, Number> current) {
        values.putAll(current);
        current.keySet().forEach(series -> registered.computeIfAbsent(series, this::register));
        for (Series series : List.copyOf(registered.keySet())) {
            if (!current.containsKey(series)) {
                SafeClose.close(registered.remove(series));
            }
        }
        values.keySet().retainAll(current.keySet());
    }

    private MetricsSink.Gauge register(Series series) {
        return sink.series(series, () -> values.getOrDefault(series, Double.NaN).doubleValue());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        show(Map.of());
    }
}
