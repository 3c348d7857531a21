package com.example.plugins;

import io.otedama.plugin.MetricsPlugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.spi.MetricsSink;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * {@code metrics: metrics-file:file=PATH,every=10}: writes the pool's metrics to a file, for an agent that reads {@code
 * name=value} lines.
 */
public class MetricsFilePlugin implements MetricsPlugin {
    @Override
    public String name() {
        return "metrics-file";
    }

    @Override
    public Callable<MetricsSink> configure(PluginParameters parameters) {
        String file = parameters.text("file");
        long seconds = parameters.whole("every", 10, 1, 3600);
        return () -> new MetricsFile(Path.of(file), seconds);
    }
}
