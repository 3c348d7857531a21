package io.otedama.gateway;

import io.otedama.spi.MetricsSink.Series;
import io.otedama.watch.status.StatusSeries;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes series in the Prometheus text format, so that a gateway serves them with or without a registry. */
final class SeriesText {
    private SeriesText() {}

    /** Adds the metrics that a scrape lacks. It has them if it is of a registry to which the pool reports. */
    static String addTo(String scrape, StatusSeries status) {
        Map<String, StringBuilder> metrics = new LinkedHashMap<>();
        status.values().forEach((series, value) -> {
            String name = "otedama_" + series.name().replace('.', '_') + (series.isCounter() ? "_total" : "");
            metrics.computeIfAbsent(name, absent -> new StringBuilder(header(name, series)))
                    .append(name + labels(series) + " " + value + "\n");
        });
        metrics.keySet().removeIf(name -> scrape.contains("\n" + name + "{"));
        return String.join("", metrics.values()) + scrape;
    }

    private static String header(String name, Series series) {
        return "# HELP " + name + " " + series.description() + "\n# TYPE " + name
                + (series.isCounter() ? " counter\n" : " gauge\n");
    }

    private static String labels(Series series) {
        return new TreeMap<>(series.labels())
                .entrySet().stream()
                        .map(label -> label.getKey() + "=\"" + escape(label.getValue()) + "\"")
                        .collect(Collectors.joining(",", "{", "}"));
    }

    /** An application's own node adapter may have any name. */
    private static String escape(String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
