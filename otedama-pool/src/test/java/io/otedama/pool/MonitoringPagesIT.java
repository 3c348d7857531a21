package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.testkit.CommandThread;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages on metrics and health explain exactly what a running pool reports. */
class MonitoringPagesIT {
    private static final Pattern KEY = Pattern.compile("admin key, shown this once: (otk_\\S+)");
    private static final Pattern METRIC = Pattern.compile("`((?:otedama|jvm|process|system)_\\w+)(?:\\{([\\w,]+)})?`");
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+) (\\w+)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
    private static final Set<String> TIMER_TYPES = Set.of("histogram", "summary");

    /**
     * These metrics appear only with certain features, after the first garbage collection, or with other collectors.
     */
    private static final Set<String> OPTIONAL_METRICS = Set.of(
            "otedama_merged_blocks_found_total",
            "otedama_merged_blocks_refused_total",
            "otedama_stratum_tls_handshakes_total",
            "otedama_stratum_tls_failed_total",
            "jvm_gc_pause_seconds",
            "jvm_gc_concurrent_phase_time_seconds");

    @TempDir
    static Path directory;

    private static CommandThread demo;
    private static String base;

    @BeforeAll
    static void startPool() throws InterruptedException {
        demo = CommandThread.start(
                "demo",
                "--listen",
                "127.0.0.1:0",
                "--http",
                "127.0.0.1:0",
                "--miners",
                "0",
                "--payout",
                "pplns",
                "--data",
                directory.resolve("listens").toString());
        base = demo.awaitLine(line -> line.startsWith("http: ")).replace("http: listening on ", "http://");
    }

    @AfterAll
    static void stopPool() {
        demo.close();
    }

    private static String key() throws InterruptedException {
        demo.awaitErr("admin key, shown this once: ");
        Matcher key = KEY.matcher(demo.err());
        assertThat(key.find()).isTrue();
        return key.group(1);
    }

    @Test
    void everyMetricIsDocumented() throws Exception {
        Map<String, String> documented = new TreeMap<>();
        new ManualTables("reference/metrics.md").rows().forEach(row -> {
            Matcher metric = METRIC.matcher(row.get(0));
            if (metric.matches()) {
                String labels = metric.group(2) == null ? "" : metric.group(2);
                String name = metric.group(1);
                assertThat(documented.put(name, type(name) + " " + new TreeSet<>(List.of(labels.split(",")))))
                        .as(name)
                        .isNull();
            }
        });
        Map<String, String> always = new TreeMap<>(documented);
        always.keySet().removeAll(OPTIONAL_METRICS);
        always.keySet().removeIf(name -> name.startsWith("otedama_upstream_") || name.startsWith("otedama_region"));
        // Some metrics appear only after the node's first responses.
        Awaitility.await().atMost(Duration.ofMinutes(5)).untilAsserted(() -> {
            Map<String, String> scraped = scraped();
            assertThat(documented).containsAllEntriesOf(scraped);
            assertThat(scraped).containsAllEntriesOf(always);
        });
    }

    /** Returns the metric type according to the naming rule at the top of the page. */
    private static String type(String metric) {
        if (metric.endsWith("_total")) {
            return "counter";
        }
        if (metric.endsWith("_latency_seconds")) {
            return "histogram";
        }
        return metric.matches("jvm_gc_\\w+_seconds") ? "summary" : "gauge";
    }

    /**
     * Returns the type and labels of each metric by name. A timer's maximum is a separate series, which the page
     * documents once for all timers.
     */
    private static Map<String, String> scraped() throws Exception {
        String text = get("/metrics");
        Map<String, String> types =
                TYPE.matcher(text).results().collect(Collectors.toMap(type -> type.group(1), type -> type.group(2)));
        Map<String, String> found = new TreeMap<>();
        types.forEach((name, type) -> {
            boolean isTimerMax = name.endsWith("_max")
                    && TIMER_TYPES.contains(types.getOrDefault(name.replaceFirst("_max$", ""), ""));
            if (!isTimerMax) {
                found.put(name, type + " " + labels(text, TIMER_TYPES.contains(type) ? name + "_count" : name));
            }
        });
        return found;
    }

    private static Set<String> labels(String text, String series) {
        String first = text.lines()
                .filter(line -> line.startsWith(series + "{") || line.startsWith(series + " "))
                .findFirst()
                .orElseThrow();
        Set<String> labels = LABEL.matcher(first)
                .results()
                .map((MatchResult label) -> label.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        return labels.isEmpty() ? Set.of("") : labels;
    }

    private static String get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(Duration.ofSeconds(60))
                .header("Authorization", "Bearer " + key())
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }

    @Test
    void everyHealthComponentIsDocumented() throws Exception {
        Set<String> documented = new HashSet<>();
        new ManualTables("reference/health.md")
                .rowsBelow("Components")
                .forEach(row -> row.forEach(cell -> documented.addAll(ManualTables.code(cell))));
        new ManualTables("reference/health.md")
                .rowsBelow("Outcome checks")
                .forEach(row -> ManualTables.code(row.get(0)).forEach(check -> documented.add("outcomes/" + check)));
        Set<String> reported = new TreeSet<>();
        Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> {
            JsonNode health = new ObjectMapper().readTree(get("/health/ready"));
            health.get("components").forEach(component -> collectNames(reported, "", component));
            return reported.contains("tipAgeSeconds");
        });

        assertThat(documented).containsAll(reported);
        documented.remove("node/HOST:PORT");
        documented.remove("federation/pool KEY");
        documented.remove("merged/CHAIN");
        documented.remove("region NAME");
        String code =
                SourceTree.ofRepository().main().stream().map(JavaSource::text).collect(Collectors.joining());
        assertThat(documented)
                .allSatisfy(name -> assertThat(code).contains("\"" + name.replaceFirst("^\\w+/", "") + "\""));
    }

    private static void collectNames(Set<String> reported, String parent, JsonNode component) {
        String name = component.get("component").asText().replaceFirst("^[\\d.]+:\\d+$", "HOST:PORT");
        reported.add(parent + name);
        component.get("facts").fieldNames().forEachRemaining(reported::add);
        component.get("parts").forEach(part -> collectNames(reported, parent + name + "/", part));
    }
}
