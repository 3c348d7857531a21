package io.otedama.plugin;

import io.otedama.spi.MetricsSink;
import java.util.concurrent.Callable;

/**
 * A plug-in that receives all of a pool's metrics in addition to {@code /metrics}, selected with {@code metrics:
 * NAME:key=value} in the settings. It is opened before the pool starts; if that throws, the pool does not start.
 *
 * <pre>{@code
 * public Callable<MetricsSink> configure(PluginParameters parameters) {
 *     long seconds = parameters.whole("every", 10, 1, 3600);
 *     return () -> new PushedMetrics(seconds); // a MetricsSink
 * }
 * }</pre>
 */
public interface MetricsPlugin extends Plugin<Callable<MetricsSink>> {}
