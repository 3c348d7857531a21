package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.view.PoolSource;
import io.otedama.operator.WatcherAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every administrative change is in the activity log once, with who made it. */
class ActivityRoutesTest {
    private static final String ADMIN = "/api/v1/admin/";

    @TempDir
    Path data;

    private RigPool pool;
    private GatewayRig rig;

    @BeforeEach
    void start() {
        pool = RigPool.withWallet(builder -> builder.dataDirectory(data));
        rig = new GatewayRig(
                pool, builder -> builder.pool(PoolSource.of(pool.pool)).dataDirectory(data));
    }

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private JsonNode activity(String query) {
        return GatewayRig.json(rig.admin("GET", ADMIN + "activity" + query, null));
    }

    private List<String> lines(String query, String... fields) {
        List<String> lines = new ArrayList<>();
        activity(query)
                .get("items")
                .forEach(item -> lines.add(String.join(
                        "|",
                        Stream.of(fields).map(field -> item.get(field).asText()).toList())));
        return lines;
    }

    @Test
    void everyRouteThatIsNotAReadIsRecordedOnceWithATitle() {
        List<ApiRoute> changes =
                rig.gateway.routes().stream().filter(route -> !route.isRead()).toList();
        changes.forEach(route -> rig.admin(route.method(), route.path().replaceAll("\\{[a-z]+}", "nobody"), null));

        assertThat(lines("?limit=500", "source", "actor", "action"))
                .hasSameSizeAs(changes)
                .allMatch(line -> line.startsWith("KEY|first admin key|") && !line.contains("/api/"));
    }

    @Test
    void revokedKeyKeepsItsNameAcrossARestartAndNoSecretIsStored() throws IOException {
        JsonNode key = GatewayRig.json(
                rig.admin("POST", ADMIN + "keys", "{\"name\":\"night shift\",\"scopes\":[\"admin:write\"]}"));
        String secret = key.get("key").asText();
        String token = GatewayRig.json(
                        rig.send("POST", ADMIN + "tokens", secret, "{\"scopes\":[\"admin:write\"],\"seconds\":600}"))
                .get("token")
                .asText();
        rig.send("POST", ADMIN + "payout/hold", token, "{\"reason\":\"audit\"}");
        rig.send("DELETE", ADMIN + "tokens/" + token, secret, null);
        rig.send("DELETE", ADMIN + "keys/" + secret, secret, null);
        rig.send("DELETE", ADMIN + "keys/" + key.get("id").asText(), secret, null);
        String adminKey = rig.adminKey;
        stop();
        start();
        rig.adminKey = adminKey;

        assertThat(lines("?search=NIGHT", "source", "actor", "action", "outcome"))
                .containsExactly(
                        "KEY|night shift|Deletes a key|DONE",
                        "KEY|night shift|Deletes a key|FAILED",
                        "KEY|night shift|Revokes a token|FAILED",
                        "TOKEN|night shift|Pauses payouts|DONE",
                        "KEY|night shift|Creates a token|DONE",
                        "KEY|first admin key|Creates an API key|DONE");
        assertThat(stored())
                .doesNotContain(secret.substring(secret.length() - 12), token.substring(token.length() - 12));
    }

    private String stored() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("activity"))) {
            return Files.readString(files.findFirst().orElseThrow());
        }
    }

    @Test
    void dryRunsAndRequestsWithoutPermissionAreNotChanges() {
        rig.admin("PUT", ADMIN + "accounts/carol", "{\"version\":0,\"dryRun\":true}");
        rig.admin("GET", ADMIN + "payout/preview", null);
        rig.send("POST", ADMIN + "payout/hold", null, null);
        assertThat(lines("", "action")).isEmpty();

        rig.admin("PUT", ADMIN + "accounts/carol", "{\"version\":0,\"dryRun\":false}");
        rig.admin("POST", ADMIN + "payout/raise", "{\"payment\":7}");
        assertThat(lines("", "action", "outcome"))
                .containsExactly(
                        "Bumps the fee of an unconfirmed payment (RBF)|FAILED", "Creates or changes an account|DONE");
        assertThat(lines("?outcome=FAILED", "note")).singleElement().asString().contains("no open payment 7");
    }

    @Test
    void javaApiIsRecordedAndTheListIsPaged() throws IOException {
        pool.pool.accounts().put(Account.named("carol")).join();
        String secret = pool.pool.accounts().newWatcherSecret("carol").join();
        pool.pool.control().orElseThrow().ban("203.0.113.7", Duration.ofHours(1), "noise");
        pool.pool.payouts().orElseThrow().approve().join();
        pool.pool.payouts().orElseThrow().refresh().join();
        rig.admin("POST", ADMIN + "payout/release", null);

        assertThat(lines("?source=JAVA&limit=3", "action")).containsExactly("Approve a payout run", "Ban", "Watcher");
        String next = activity("?source=JAVA&limit=3").get("next").asText();
        assertThat(lines("?source=JAVA&cursor=" + next, "action", "details"))
                .singleElement()
                .asString()
                .startsWith("Put accounts|")
                .contains("carol");
        assertThat(lines("?to=1", "action")).isEmpty();
        assertThat(stored()).doesNotContain(secret, WatcherAction.hash(secret));
    }
}
