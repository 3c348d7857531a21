package io.otedama.plugin;

import io.otedama.spi.MetricsSink;
import java.util.concurrent.Callable;

/**
 * Gets every number of a pool beside {@code /metrics}, as {@code metrics: NAME:key=value} in the settings says. It is opened before the pool
 * starts; when that throws, the pool does not start.
 *
 * <pre>{@code
 * public Callable<MetricsSink> configure(PluginParameters parameters) {
 *     long seconds = parameters.whole("every", 10, 1, 3600);
 *     return () -> new PushedMetrics(seconds); // a MetricsSink
 * }
 * }</pre>
 */
public interface MetricsPlugin extends Plugin<Callable<MetricsSink>> {}
