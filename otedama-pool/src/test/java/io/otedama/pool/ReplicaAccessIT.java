package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.ApiClient;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Credentials and holds in a cluster whose leader gets {@code kill -9}. */
@Tag(Tags.LONG)
class ReplicaAccessIT {
    private static final String SELF = "admin/credential";
    private static final String KEY = "{'name':'Zoë','scopes':['admin:read','accounts:write']}";
    private static final String TOKEN = "{'seconds':3600,'scopes':['admin:read']}";

    @TempDir
    private Path directory;

    private final String memberA = "a@127.0.0.1:" + FreePort.find();
    private final String memberB = "b@127.0.0.1:" + FreePort.find();

    @Test
    void credentialsRevocationsAndHoldsFollowAFailover() throws Exception {
        ApiClient a = new ApiClient(FreePort.find());
        ApiClient b = new ApiClient(FreePort.find());
        String clusterKey = CommandRun.of("replica", "found", "--data", data("a"))
                .out()
                .get(0)
                .replaceFirst(".* ", "");
        for (String name : List.of("b", "w")) {
            assertThat(CommandRun.of("replica", "join", "--data", data(name), clusterKey)
                            .exitCode())
                    .isZero();
        }
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                PoolProcess first = start("a", a, node);
                PoolProcess second = start("b", b, node);
                CommandThread witness = CommandThread.start(
                        "replica",
                        "witness",
                        "w@127.0.0.1:" + FreePort.find(),
                        "--data",
                        data("w"),
                        "--ask",
                        memberA,
                        "--ask",
                        memberB)) {
            String admin = firstKey(first);
            String adminOfB = firstKey(second);
            witness.awaitLine("replica: w votes");
            awaitStatus(a, "admin/accounts", admin, 200);
            JsonNode kept = a.send("POST", "admin/keys", KEY, admin);
            JsonNode keptToken = a.send("POST", "admin/tokens", TOKEN, admin);
            JsonNode revoked = a.send("POST", "admin/keys", KEY, admin);
            JsonNode revokedToken = a.send("POST", "admin/tokens", TOKEN, admin);
            a.send("PUT", "admin/accounts/alice", "{'version':0,'held':true}", admin);
            a.send("PUT", "admin/accounts/bob", "{'version':0,'held':true}", secret(kept));
            awaitStatus(b, SELF, secret(revokedToken), 200);
            assertThat(b.request("DELETE", path(revoked), "", adminOfB).body()).contains("409", "leader");

            a.send("DELETE", path(revoked), "", admin);
            a.send("DELETE", path(revokedToken), "", admin);
            first.kill();
            awaitStatus(b, "admin/accounts", adminOfB, 200);

            assertThat(b.status(SELF, secret(keptToken))).isEqualTo(200);
            assertThat(b.status(SELF, secret(revoked))).isEqualTo(401);
            assertThat(b.status(SELF, secret(revokedToken))).isEqualTo(401);
            String release = "{'version':1,'held':false}";
            assertThat(b.request("PUT", "admin/accounts/alice", release, secret(kept))
                            .statusCode())
                    .isEqualTo(403);
            b.send("PUT", "admin/accounts/bob", release, secret(kept));

            b.send("DELETE", path(kept), "", admin);
            try (PoolProcess returned = start("a", a, node)) {
                returned.awaitLine("replica: a follows"::equals);
                awaitStatus(a, SELF, adminOfB, 200);
                second.kill();
                awaitStatus(a, "admin/accounts", adminOfB, 200);
                assertThat(a.status(SELF, secret(kept))).isEqualTo(401);
            }
        }
    }

    private String data(String name) {
        return directory.resolve(name).toString();
    }

    private PoolProcess start(String name, ApiClient api, RegtestServer node) throws IOException {
        Path settings = Files.writeString(directory.resolve(name + ".yaml"), """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                payout: pplns
                listen: 127.0.0.1:0
                http: 127.0.0.1:%d
                data: %s
                replica: { name: %s, members: [%s, %s] }
                """.formatted(
                        node.url(), api.port(), data(name), name, memberA, memberB));
        return PoolProcess.start(PoolMain.class, "run", "--config", settings.toString());
    }

    private static String firstKey(PoolProcess process) throws InterruptedException {
        process.awaitErr("otk_");
        return process.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
    }

    private static String secret(JsonNode created) {
        return created.get(created.has("key") ? "key" : "token").textValue();
    }

    private static String path(JsonNode created) {
        return (created.has("key") ? "admin/keys/" : "admin/tokens/")
                + created.get("id").textValue();
    }

    /** The port closes briefly while the pool's HTTP server replaces the follower's. */
    private static void awaitStatus(ApiClient api, String route, String credential, int status) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> api.status(route, credential) == status);
    }
}
