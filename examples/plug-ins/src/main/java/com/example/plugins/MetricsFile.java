package com.example.plugins;

import io.otedama.metrics.InMemoryMetrics;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.spi.MetricsSink;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.slf4j.LoggerFactory;

/**
 * A metrics sink that counts in memory, because the share path must not block. A background thread writes the file.
 */
final class MetricsFile implements MetricsSink, AutoCloseable {
    private final InMemoryMetrics metrics = new InMemoryMetrics();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final Path file;

    MetricsFile(Path file, long seconds) throws IOException {
        this.file = file;
        if (!Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
            throw new AccessDeniedException(file.toString());
        }
        var unused = writer.scheduleWithFixedDelay(this::writeOrLog, seconds, seconds, TimeUnit.SECONDS);
    }

    @Override
    public Counter counter(String name, String description) {
        return metrics.counter(name, description);
    }

    @Override
    public LatencyRecorder latency(String name, String description) {
        return metrics.latency(name, description);
    }

    @Override
    public Gauge gauge(String name, String description, DoubleSupplier value) {
        return metrics.gauge(name, description, value);
    }

    private void writeOrLog() {
        try {
            write();
        } catch (IOException e) {
            LoggerFactory.getLogger(MetricsFile.class).warn("Cannot write the metrics file: {}", e.toString());
        }
    }

    /** Replaces the file atomically, so that a reader never sees a partial one. */
    synchronized void write() throws IOException {
        MetricsSnapshot snapshot = metrics.snapshot();
        List<String> lines = new ArrayList<>();
        snapshot.counters().forEach((name, count) -> lines.add(name + "=" + count));
        snapshot.gauges().forEach((name, value) -> lines.add(name + "=" + value));
        snapshot.latencies().forEach((name, latency) -> {
            lines.add(name + ".count=" + latency.count());
            lines.add(name + ".maxNs=" + latency.maxNs());
        });
        Path temporary = Files.write(
                file.resolveSibling(
                        file.getFileName() + "." + ProcessHandle.current().pid()),
                lines);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        writer.shutdown();
        // The check command also opens and closes the plug-in, and must not overwrite the file of a running pool.
        if (!metrics.snapshot().counters().isEmpty()) {
            write();
        }
    }
}
