package com.example.integrator;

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
    private final InMemoryMetrics numbers = new InMemoryMetrics();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final Path file;

    MetricsFile(Path file, long seconds) throws IOException {
        this.file = file;
        if (!Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
            throw new AccessDeniedException(file.toString());
        }
        var unused = writer.scheduleWithFixedDelay(this::writeAgain, seconds, seconds, TimeUnit.SECONDS);
    }

    @Override
    public Counter counter(String name, String description) {
        return numbers.counter(name, description);
    }

    @Override
    public LatencyRecorder latency(String name, String description) {
        return numbers.latency(name, description);
    }

    @Override
    public Gauge gauge(String name, String description, DoubleSupplier value) {
        return numbers.gauge(name, description, value);
    }

    private void writeAgain() {
        try {
            write();
        } catch (IOException e) {
            LoggerFactory.getLogger(MetricsFile.class).warn("Cannot write the metrics file: {}", e.toString());
        }
    }

    /** Replaces the file atomically, so that a reader never sees a partial one. */
    synchronized void write() throws IOException {
        MetricsSnapshot now = numbers.snapshot();
        List<String> lines = new ArrayList<>();
        now.counters().forEach((name, count) -> lines.add(name + "=" + count));
        now.gauges().forEach((name, value) -> lines.add(name + "=" + value));
        now.latencies().forEach((name, times) -> {
            lines.add(name + ".count=" + times.count());
            lines.add(name + ".maxNs=" + times.maxNs());
        });
        Path next = Files.write(
                file.resolveSibling(
                        file.getFileName() + "." + ProcessHandle.current().pid()),
                lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        writer.shutdown();
        // The check command also opens and closes the plug-in, and must not overwrite the file of a running pool.
        if (!numbers.snapshot().counters().isEmpty()) {
            write();
        }
    }
}
