package io.otedama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.testkit.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the jar contains working servers, which stop on SIGTERM, and the load generator. It does not measure
 * speed.
 */
@Timeout(600)
@Tag(Tags.BENCHMARK)
class BenchSmokeIT {
    /** 128 + SIGTERM: the exit code of a Java process that shuts down gracefully on that signal. */
    private static final int TERMINATED = 143;

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    @Test
    void loadGeneratorRunsAgainstBareServer() throws Exception {
        try (BenchProcess bare = BenchProcess.start("bare", "--listen", "127.0.0.1:0", "--loops", "1")) {
            String server = "127.0.0.1:" + bare.awaitPort();
            load(server, bare.pid());
            bare.terminate();
            assertThat(bare.awaitExit()).isEqualTo(TERMINATED);
        }
    }

    private void load(String server, String pid) throws Exception {
        Path file = directory.resolve("load.json");
        String table = BenchProcess.run(("load --server " + server + " --pid " + pid
                        + " --connections 10 --depth 4 --warmup 0 --seconds 1 --json " + file)
                .split(" ", -1));
        assertThat(table).containsPattern("(?m)^numbers\\.load\\.accepted +[1-9]");
        JsonNode phase = JSON.readTree(file.toFile()).path("numbers").path("load");
        assertThat(phase.path("accepted").asLong()).isPositive();
        assertThat(phase.path("disconnects").asInt(-1)).isZero();
    }

    @Test
    void mockNodeServesBlockTemplate() throws Exception {
        try (BenchProcess node = BenchProcess.start("mock-node", "--listen", "127.0.0.1:0", "--transactions", "100")) {
            JsonNode template = call(node.awaitPort(), "getblocktemplate", "[{\"rules\":[\"segwit\"]}]");
            assertThat(template.path("result").path("transactions")).hasSize(100);
            node.terminate();
            assertThat(node.awaitExit()).isEqualTo(TERMINATED);
        }
    }

    /** A runtime without the JDK's tools has no program that could attach to the process. */
    @Test
    void sessionHistogramNeedsNoExternalTool() throws Exception {
        try (BenchProcess sessions = BenchProcess.start(
                List.of("-XX:+DisableAttachMechanism"), "sessions", "--sessions=2", "--histogram=3")) {
            assertThat(sessions.awaitExit()).as(sessions::output).isZero();
            assertThat(sessions.output()).containsPattern("(?m)^ +3: +\\d+").doesNotContainPattern("(?m)^ +4: ");
        }
    }

    private static JsonNode call(int port, String method, String params) throws Exception {
        String login = Base64.getEncoder().encodeToString("u:p".getBytes(StandardCharsets.US_ASCII));
        String body = "{\"id\":1,\"method\":\"" + method + "\",\"params\":" + params + "}";
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                .header("Authorization", "Basic " + login)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return JSON.readTree(HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body());
    }
}
