package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool with a miner password and its own branding, from its settings to what miners get. */
class PrivatePoolTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String SECRET = "correct-horse";
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    @Tag(Tags.SLOW)
    void requiresMinerPasswordAndDashboardShowsPublicHost() throws IOException {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Otedama pool = Otedama.builder(Map.of(
                                "nodes",
                                node.url(),
                                "address",
                                ADDRESS,
                                "listen",
                                "127.0.0.1:0",
                                "http",
                                "127.0.0.1:0",
                                "difficulty",
                                "512"))
                        .minerPassword(SECRET)
                        .dashboard("name", "Garage")
                        .dashboard("stratumHost", "pool.example:443")
                        .build()) {
            pool.start();
            assertThat(logsIn(pool, "bob.rig", "x")).isFalse();
            assertThat(logsIn(pool, "bob.rig", SECRET + ",d=512")).isTrue();

            JsonNode shown = JSON.readTree(pool.dashboardUrl()
                    .orElseThrow()
                    .resolve("api/v1/pool")
                    .toURL()
                    .openStream());
            assertThat(shown.get("name").asText()).isEqualTo("Garage");
            assertThat(shown.at("/site/passwordRequired").asBoolean()).isTrue();
            assertThat(shown.at("/stratum/0").asText()).isEqualTo("pool.example:443");
            assertThat(shown.at("/endpoints/0/difficulty").asText()).isEqualTo("512");
            assertThat(shown.toString()).doesNotContain(SECRET);
        }
    }

    @Test
    void requiresMinerPasswordInAdditionToLoginPlugin() throws IOException {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Otedama pool = Otedama.builder(
                                Map.of("nodes", node.url(), "address", ADDRESS, "listen", "127.0.0.1:0", "http", "off"))
                        .minerPassword(SECRET)
                        .login("customers:url=u,password=personal")
                        .build()) {
            pool.start();
            assertThat(logsIn(pool, "alice", "personal")).isFalse();
            assertThat(logsIn(pool, "alice.password=" + SECRET, "wrong")).isFalse();
            assertThat(logsIn(pool, "alice.password=" + SECRET, "personal")).isTrue();
        }
    }

    private static boolean logsIn(Otedama pool, String user, String password) throws IOException {
        try (Socket socket = new Socket(
                pool.stratumAddress().getAddress(), pool.stratumAddress().getPort())) {
            socket.setSoTimeout(60_000);
            String requests = """
                    {"id":1,"method":"mining.subscribe","params":["test"]}
                    {"id":2,"method":"mining.authorize","params":["%s","%s"]}
                    """.formatted(user, password);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            JsonNode response;
            do {
                response = JSON.readTree(lines.readLine());
            } while (response.path("id").asInt() != 2);
            return response.path("result").asBoolean();
        }
    }
}
