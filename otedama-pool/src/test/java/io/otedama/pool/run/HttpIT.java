package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pool.testkit.QuickDemo;
import io.otedama.pool.testkit.RunningCommand;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo as users and their tools see it over HTTP. */
@Tag(Tags.SLOW)
class HttpIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern KEY = Pattern.compile("http: admin key, shown this once: (otk_\\S+)");
    private static final String BANNED_NETWORK = "203.0.113.0/24";

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(20)).build();

    @TempDir
    Path data;

    private CommandThread demo(String... extraOptions) {
        return QuickDemo.start(data, options(extraOptions));
    }

    private static String[] options(String... extraOptions) {
        List<String> options = new ArrayList<>(List.of("--difficulty", "0.000001"));
        options.addAll(List.of(extraOptions));
        return options.toArray(String[]::new);
    }

    private static String baseUrl(RunningCommand demo) throws InterruptedException {
        return demo.awaitLine(line -> line.startsWith("http: ")).replace("http: listening on ", "http://");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.timeout(Duration.ofSeconds(30)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> get(String url) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url)));
    }

    private JsonNode json(String url) throws IOException, InterruptedException {
        return JSON.readTree(get(url).body());
    }

    @Test
    void demoServesMiningStatisticsAndBalances() throws Exception {
        try (CommandThread demo = demo("--http", "127.0.0.1:0", "--payout", "pplns:fee=100")) {
            String baseUrl = baseUrl(demo);
            assertThat(get(baseUrl + "/").body()).contains("<!doctype html>", "Otedama");
            assertThat(get(baseUrl + "/health/live").statusCode()).isEqualTo(200);
            assertThat(get(baseUrl + "/health/startup").statusCode()).isEqualTo(200);
            Awaitility.await().atMost(Duration.ofMinutes(5)).untilAsserted(() -> {
                assertThat(json(baseUrl + "/api/v1/blocks").get("items")).isNotEmpty();
                assertThat(json(baseUrl + "/api/v1/workers").get("items")).hasSize(2);
                assertThat(json(baseUrl + "/api/v1/pool").get("acceptedShares").asLong())
                        .isPositive();
            });
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    // The pool is not ready while its disk hangs.
                    .until(() -> get(baseUrl + "/health/ready").statusCode() == 200);
            assertCreditIsExplained(baseUrl);
            assertThat(json(baseUrl + "/api/v1/pool").get("stratum"))
                    .as("the free port that was taken")
                    .singleElement()
                    .satisfies(port -> assertThat(demo.out()).contains("stratum: listening on " + port.asText()));
            assertThat(get(baseUrl + "/metrics").body()).contains("otedama_stratum_shares_total");

            String key = adminKey(demo);
            assertThat(get(baseUrl + "/api/v1/admin/bans").statusCode()).isEqualTo(401);
            assertThat(bans(baseUrl, key).statusCode()).isEqualTo(200);
            assertThat(ban(baseUrl, key).statusCode()).isEqualTo(201);
            assertThat(bans(baseUrl, key).body()).contains(BANNED_NETWORK);

            demo.terminate();
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
        }
    }

    private void assertCreditIsExplained(String baseUrl) throws Exception {
        String miner = awaitFirstItem(baseUrl + "/api/v1/miners").get("account").asText();
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .until(() -> json(baseUrl + "/api/v1/miners/" + miner)
                                .get("balance")
                                .get("immature")
                                .asLong()
                        > 0);
        JsonNode credit = awaitFirstItem(baseUrl + "/api/v1/miners/" + miner + "/credits");
        assertThat(credit.get("explanation").asText()).isNotEmpty();
    }

    /** Waits until the list has an item and returns the first one. */
    private JsonNode awaitFirstItem(String url) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .until(() -> json(url).path("items").path(0), item -> !item.isMissingNode());
    }

    private static String adminKey(RunningCommand demo) throws InterruptedException {
        demo.awaitErr("http: admin key, "); // The key is printed to a different stream than the address.
        Matcher key = KEY.matcher(demo.err());
        assertThat(key.find()).as(demo.err()).isTrue();
        return key.group(1);
    }

    private HttpResponse<String> bans(String baseUrl, String key) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(baseUrl + "/api/v1/admin/bans"))
                .header("Authorization", "Bearer " + key));
    }

    private HttpResponse<String> ban(String baseUrl, String key) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(baseUrl + "/api/v1/admin/bans"))
                .header("Authorization", "Bearer " + key)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        "{\"network\":\"" + BANNED_NETWORK + "\",\"seconds\":3600,\"reason\":\"a test\"}")));
    }

    /** An operator's ban survives a crash: at most one write interval of the guard's store is lost. */
    @Test
    @Tag(Tags.PROCESS)
    void banSurvivesKill() throws Exception {
        String key;
        try (PoolProcess first = QuickDemo.startProcess(data, options("--http", "127.0.0.1:0", "--miners", "0"))) {
            String baseUrl = baseUrl(first);
            key = adminKey(first);
            assertThat(ban(baseUrl, key).statusCode()).isEqualTo(201);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(1)) // Each check runs a whole command.
                    .until(() -> CommandRun.of("guard", "list", "--data", data.toString()).out().stream()
                            .anyMatch(line -> line.contains(BANNED_NETWORK)));
            first.kill();
        }
        try (CommandThread second = demo("--http", "127.0.0.1:0", "--miners", "0")) {
            assertThat(bans(baseUrl(second), key).body()).contains(BANNED_NETWORK, "a test");
        }
    }

    @Test
    void httpOffOpensNoPort() throws Exception {
        try (CommandThread demo = demo("--http", "off", "--blocks", "1")) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
            assertThat(demo.out()).noneMatch(line -> line.startsWith("http: "));
            assertThat(demo.err()).doesNotContain("otk_");
        }
    }

    @Test
    void explicitHttpPortInUseIsRuntimeFailure() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CommandThread demo = demo("--http", "127.0.0.1:" + taken.getLocalPort())) {
            assertThat(demo.awaitExit()).isEqualTo(ExitCode.FAILURE);
            assertThat(demo.out()).isEmpty();
            assertThat(demo.err())
                    .contains("cannot be opened", "" + taken.getLocalPort())
                    .doesNotContain("\tat ");
        }
    }
}
