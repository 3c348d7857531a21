package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.gateway.auth.Watchers;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report, and a statement's fee, over HTTP. */
class ReportRouteTest {
    private static final String REPORT = "/api/v1/admin/report?from=0";

    private static CustomersRig rig;

    @BeforeAll
    static void start() {
        rig = poolWithACommission();
    }

    /** Returns a pool in which acme has earned a block of 50 coins at a fee of 3.5%. */
    static CustomersRig poolWithACommission() {
        CustomersRig customers = new CustomersRig(
                accounts -> accounts.putAll(List.of(Account.named("acme").withFee(350), Account.named("berg")))
                        .join(),
                Map.of("berg", 1_234_567L, "=1+1<img src=x>", 5L),
                gateway -> gateway);
        customers.pool.mineMature("acme.rig");
        await().until(() -> customers
                .pool
                .store
                .account("acme")
                .filter(account -> account.payable() > 0)
                .isPresent());
        return customers;
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    private static JsonNode get(String path) {
        return CustomersRig.ok(rig.http.admin("GET", path, null));
    }

    @Test
    void pagesAndSearchesKeepTheTotalsOfAllCustomers() {
        JsonNode first = get(REPORT + "&limit=2");
        JsonNode second = get(REPORT + "&cursor=" + first.get("next").asText());

        assertThat(first.at("/total/commission").asLong())
                .isEqualTo(175_000_000)
                .isEqualTo(first.at("/pool/0/net").asLong());
        assertThat(second.get("items").findValuesAsText("account")).containsExactly("berg");
        assertThat(second.get("total")).isEqualTo(first.get("total"));
        assertThat(get(REPORT + "&search=BER").get("items")).isEqualTo(second.get("items"));
    }

    @Test
    void csvHasCoinsAndKeepsNamesAsText() {
        assertThat(rig.http.admin("GET", REPORT + "&format=csv", null).body().lines())
                .startsWith("kind,account,coin,opening,gross,commission,net,adjustments,payments,closing,uptime,note")
                .contains(
                        "CUSTOMER,acme,BTC,0.00000000,50.00000000,1.75000000,48.25000000,0.00000000,0.00000000,48.25000000,,")
                .anyMatch(line -> line.startsWith("CUSTOMER,'=1+1"));
    }

    @Test
    @Tag(Tags.SLOW)
    void reportIsMarkedIncompleteWhileTheStoreHangs() {
        try (CustomersRig stalled = new CustomersRig(
                accounts -> accounts.put(Account.named("acme")).join(), Map.of(), gateway -> gateway)) {
            await().until(() -> !reportOf(stalled).toString().contains("Incomplete"));

            synchronized (stalled.pool.store) { // blocks its writes, but not its queries
                stalled.pool.mineMature("acme.rig");

                assertThat(reportOf(stalled).toString()).contains("Incomplete: the query store is behind");
            }
        }
    }

    private static JsonNode reportOf(CustomersRig customers) {
        return CustomersRig.ok(customers.http.admin("GET", REPORT, null));
    }

    @Test
    void statementEndsWithGrossAndFee() {
        String statement = "/api/v1/miners/acme/statement";

        assertThat(get(statement).get("fee").asLong()).isEqualTo(175_000_000);
        assertThat(rig.http.admin("GET", statement + "?format=csv", null).body())
                .contains("description,reason,gross,fee\r\n", ",,50.00000000,1.75000000\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "month=2026-13",
                "month=202601",
                "month=2026-01&to=2026-02-01",
                "from=2026-02-30",
                "from=2026-02-02&to=2026-02-01",
                "format=csv&search=a",
                "cursor=!",
                "limit=0"
            })
    void invalidQueryIsRejected(String query) {
        assertThat(rig.http.admin("GET", "/api/v1/admin/report?" + query, null).statusCode())
                .isEqualTo(400);
    }

    @Test
    void onlyTheOperatorReadsTheReportAndTheSkippedAccounts() {
        String preview = "/api/v1/admin/payout/preview";
        String skipped = preview + "/" + get(preview).at("/preview/id").asText() + "/skipped";
        assertThat(get(skipped).at("/items/0/reason").asText()).isEqualTo("NO_PAYOUT_ADDRESS");
        List<String> revoked = links("acme");
        List<String> others = new ArrayList<>(List.of(rig.key("read"), rig.key("accounts:write")));
        others.addAll(links("acme"));
        others.addAll(links("berg"));

        for (String path : List.of(REPORT, skipped)) {
            assertThat(status(path, rig.key("admin:read"))).isEqualTo(200);
            assertThat(others).allMatch(credential -> status(path, credential) == 403);
            assertThat(rig.http.get(path).statusCode()).isEqualTo(401);
            assertThat(revoked).allMatch(credential -> status(path, credential) == 401);
        }
    }

    private static int status(String path, String credential) {
        return rig.http.send("GET", path, credential, null).statusCode();
    }

    /** Replaces an account's links, and returns their credentials. */
    private static List<String> links(String account) {
        rig.accounts.revokeOwner(account).join();
        return List.of(
                Watchers.PREFIX + rig.accounts.newWatcherSecret(account).join(),
                Watchers.OWNER_PREFIX
                        + rig.accounts.newOwnerSecrets(List.of(account)).join().get(account));
    }
}
