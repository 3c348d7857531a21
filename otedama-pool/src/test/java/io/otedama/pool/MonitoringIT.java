package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.health.HealthCode;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The shipped alert rules and Grafana dashboard refer only to metrics that a running pool exports. */
@Tag(Tags.SLOW)
class MonitoringIT {
    private static final Path FILES = Path.of("../examples/monitoring");
    private static final Pattern NAME = Pattern.compile("\\b((?:otedama|jvm)_[a-z0-9_]+)(\\{[^}]*})?");
    private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"([^\"]*)\"");

    @TempDir
    Path data;

    @Test
    void everyQueriedMetricExists() throws Exception {
        List<String> expressions = new ArrayList<>();
        expressions.addAll(rules());
        expressions.addAll(panels());
        assertThat(expressions).hasSizeGreaterThan(30);
        try (CommandThread demo =
                QuickDemo.start(data, "--http", "127.0.0.1:0", "--difficulty", "0.000001", "--merged")) {
            String base = demo.awaitLine(line -> line.startsWith("http: ")).replace("http: listening on ", "http://");
            // Some metrics appear only after the node's first responses, the first shares or the first garbage
            // collection.
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertMetricsExist(expressions, scrape(base)));
        }
    }

    @Test
    void solvencyPagesOnlyBesideAHealthIssueAboutMoney() throws IOException {
        Matcher rule = Pattern.compile("otedama_ledger_solvency < 1 and .*code=~\"([^\"]+)\"")
                .matcher(String.join("\n", rules()));

        assertThat(rule.find()).isTrue();
        assertThat(HealthCode.values())
                .filteredOn(code -> code.name().matches(rule.group(1)))
                .contains(
                        HealthCode.FUNDS_SHORTFALL,
                        HealthCode.FUNDS_UNSPENDABLE,
                        HealthCode.WALLET_INSUFFICIENT_FUNDS,
                        HealthCode.PAYMENT_STUCK)
                .doesNotContain(HealthCode.PAYMENTS_PAUSED, HealthCode.SIGNER_ADDRESS_CHANGED);
    }

    private static void assertMetricsExist(List<String> expressions, String scraped) {
        for (String expression : expressions) {
            Matcher metric = NAME.matcher(expression);
            while (metric.find()) {
                assertThat(hasSeries(scraped, metric.group(1), metric.group(2)))
                        .as("%s in: %s", metric.group(), expression)
                        .isTrue();
            }
        }
    }

    /**
     * Returns whether a series with this name and these labels exists. Prometheus itself adds {@code instance} and
     * {@code job}.
     */
    private static boolean hasSeries(String scraped, String name, @Nullable String labels) {
        List<String> wanted = new ArrayList<>();
        Matcher label = LABEL.matcher(labels == null ? "" : labels);
        while (label.find()) {
            if (!label.group(1).equals("instance") && !label.group(1).equals("job")) {
                wanted.add(label.group());
            }
        }
        return scraped.lines()
                .filter(line -> line.startsWith(name + '{') || line.startsWith(name + ' '))
                .anyMatch(line -> wanted.stream().allMatch(line::contains));
    }

    @SuppressWarnings("unchecked")
    private static List<String> rules() throws IOException {
        Map<String, List<Map<String, Object>>> file = new Yaml().load(Files.readString(FILES.resolve("alerts.yaml")));
        List<Map<String, Object>> rules =
                (List<Map<String, Object>>) file.get("groups").get(0).get("rules");
        return rules.stream().map(rule -> rule.get("expr").toString()).toList();
    }

    private static List<String> panels() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(Files.readString(FILES.resolve("grafana-dashboard.json")));
        return dashboard.findValuesAsText("expr");
    }

    private static String scrape(String base) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(base + "/metrics")).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
