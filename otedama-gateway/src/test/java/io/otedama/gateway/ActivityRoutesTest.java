package io.otedama.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Correction;
import io.otedama.Deposit;
import io.otedama.Treasury;
import io.otedama.Withdrawal;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.activity.ActivityFiles;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.view.PoolSource;
import io.otedama.operation.Operation;
import io.otedama.operator.AccountEdit;
import io.otedama.operator.EditAccountAction;
import io.otedama.operator.ImportAccountsAction;
import io.otedama.operator.WatcherAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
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
        List<ApiRoute> changes = rig.gateway.routes().stream()
                .filter(route -> !route.isRead() && route.permission() != Permission.OWNER)
                .toList();
        changes.forEach(route -> rig.admin(route.method(), route.path().replaceAll("\\{[a-z]+}", "nobody"), null));

        assertThat(lines("?limit=500", "source", "actor", "action"))
                .hasSameSizeAs(changes)
                .allMatch(line -> line.startsWith("KEY|first admin key|") && !line.contains("/api/"));
    }

    @Test
    void theRoutesThatChangeSomethingAreThoseOfTheOperations() {
        assertThat(rig.gateway.routes())
                .filteredOn(route -> !route.isRead() && !route.path().startsWith("/api/v1/owner"))
                .map(route -> new Operation.Route(route.method(), route.path()))
                .hasSameElementsAs(Stream.of(Operation.values())
                        .flatMap(operation -> operation.route().stream())
                        .toList());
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
                        "KEY|night shift|Delete an API key|DONE",
                        "KEY|night shift|Delete an API key|FAILED",
                        "KEY|night shift|Revoke a token|FAILED",
                        "TOKEN|night shift|Pause payouts|DONE",
                        "KEY|night shift|Create a token|DONE",
                        "KEY|first admin key|Create an API key|DONE");
        assertThat(stored())
                .doesNotContain(secret.substring(secret.length() - 12), token.substring(token.length() - 12));
    }

    @Test
    void importIsRecordedWithItsAccountsButNotItsFile() throws IOException {
        String accounts = Base64.getEncoder().encodeToString("name,fee\ncarol,1%\ndave,2%\n".getBytes(UTF_8));
        String wrongFile = Base64.getEncoder().encodeToString("minerPassword: hunter2\n".getBytes(UTF_8));
        rig.admin("POST", ADMIN + "accounts/import", "{\"dryRun\":true,\"file\":\"" + accounts + "\"}");
        rig.admin("POST", ADMIN + "accounts/import", "{\"file\":\"" + wrongFile + "\"}");
        rig.admin("POST", ADMIN + "accounts/import", "{\"file\":\"" + accounts + "\"}");

        assertThat(stored()).doesNotContain(accounts, wrongFile);
        assertThat(lines("", "outcome")).containsExactly("DONE", "FAILED");
        assertThat(lines("?search=dave", "details", "note"))
                .containsExactly(
                        "POST /api/v1/admin/accounts/import|"
                                + "dave: account none → open, fee pool → 2%. 2 accounts created, 0 changed, 0 with other payout addresses: carol, dave");
    }

    @Test
    void javaChangesAreDescribedInWordsAndCoins() {
        Account carol = Account.named("carol")
                .withFee(350)
                .withPayout(
                        "BTC",
                        Payout.to(RigPool.ALICE, 9_000).and(RigPool.BOB, 1_000).withThreshold(500_000));
        pool.pool.accounts().put(carol).join();
        Treasury treasury = pool.pool.coins().get(0).treasury();
        treasury.deposit(new Deposit("pool:fee", 150_000_000, "float", null));
        pool.pool.corrections().orElseThrow().write(new Correction("pool:fee", "carol", 5L, "refund", false, null));
        treasury.withdraw(new Withdrawal("pool:fee", 50_000_000, "rent", "may"));
        AccountEdit hold = new AccountEdit("BTC", new AccountEdit.OwnValue(null), null, null, null, true, null);
        treasury.operatorLedger()
                .apply(new ImportAccountsAction(
                        List.of(new ImportAccountsAction.Row(2, "carol", 1, false, List.of(hold), null)), 10));
        treasury.operatorLedger().apply(new EditAccountAction("carol", null, hold));

        assertThat(lines("", "details", "note"))
                .containsExactly(
                        "BTC: account=carol, fee=pool, held=yes|",
                        "BTC: rows=1|0 accounts created, 1 changed, 0 with other payout addresses: carol",
                        "BTC: from=pool:fee, amount=0.5 BTC, reason=rent, reference=may|",
                        "BTC: from=pool:fee, to=carol, amount=0.00000005 BTC, reason=refund|",
                        "BTC: to=pool:fee, amount=1.5 BTC, reason=float|",
                        "BTC: carol (fee=3.5%, pay to (BTC)=" + RigPool.ALICE + " 90% and " + RigPool.BOB
                                + " 10%, threshold=0.005 BTC)|");
    }

    @Test
    void signUpKeyCannotPushOtherChangesOutOfTheLog() throws IOException {
        String signUp = GatewayRig.json(
                        rig.admin("POST", ADMIN + "keys", "{\"name\":\"sign-up\",\"scopes\":[\"accounts:write\"]}"))
                .get("key")
                .asText();
        rig.send("PUT", ADMIN + "accounts/before", signUp, "{\"version\":0}");
        rig.admin("POST", ADMIN + "payout/hold", null);
        List<String> operators = lines("?search=first", "id", "action", "outcome", "note");
        // What thousands of requests would leave: the most segments that a log keeps, the last one full.
        long first = new ActivityFiles(data).newestSegment().segment();
        for (int i = 1; i <= 200; i++) {
            Files.write(data.resolve("activity/" + (first + i) + ".log"), new byte[i < 200 ? 0 : 1 << 20]);
        }
        rig.send("PUT", ADMIN + "accounts/after", signUp, "{\"version\":0}");

        assertThat(lines("?search=first", "id", "action", "outcome", "note"))
                .hasSize(2)
                .isEqualTo(operators);
        assertThat(lines("?search=admin/accounts", "details"))
                .singleElement()
                .asString()
                .contains("after");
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
        assertThat(lines("", "action", "outcome")).containsExactly("Bump a fee|FAILED", "Save an account|DONE");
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

        assertThat(lines("?source=JAVA&limit=3", "action"))
                .containsExactly("Approve a payout run", "Ban", "Issue a watcher link");
        String next = activity("?source=JAVA&limit=3").get("next").asText();
        assertThat(lines("?source=JAVA&cursor=" + next, "action", "details"))
                .singleElement()
                .asString()
                .startsWith("Save an account|")
                .contains("carol");
        assertThat(lines("?to=1", "action")).isEmpty();
        assertThat(stored()).doesNotContain(secret, WatcherAction.hash(secret));
    }
}
