package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page on health explains exactly what a running pool reports. */
@Tag(Tags.SLOW)
class MonitoringPagesIT {
    private static final Pattern KEY = Pattern.compile("admin key, shown this once: (otk_\\S+)");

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
