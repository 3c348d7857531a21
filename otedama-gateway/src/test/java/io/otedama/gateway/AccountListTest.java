package io.otedama.gateway;

import static io.otedama.gateway.CustomersRig.ACCOUNTS;
import static io.otedama.gateway.CustomersRig.workers;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The balances and workers in the list of accounts, and its orders and filters. */
class AccountListTest {
    private static CustomersRig rig;

    @BeforeAll
    static void start() {
        rig = new CustomersRig(
                accounts -> {
                    accounts.putAll(List.of(
                                    Account.named("a"),
                                    Account.named("b").withHeld(true),
                                    Account.named("c"),
                                    Account.named("d").withClosed(true),
                                    Account.named("e"),
                                    Account.named("f")))
                            .join();
                    accounts.put(Account.named("e").withVersion(1).withPayout("BTC", Payout.to(RigPool.BOB)))
                            .join();
                },
                Map.of("a", 5L, "b", 700L, "d", 5L, "unregistered", 900L),
                UnaryOperator.identity());
        rig.http.source.extraWorkers = Stream.of(
                        workers("a", 1, 2), workers("c", 3, 1), workers("f", 0, 3), workers("unregistered", 9, 9))
                .flatMap(List::stream)
                .toList();
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    @Test
    void theListAndAnAccountShowTheSameFigures() {
        assertThat(rig.get("").at("/items/0/stats"))
                .isEqualTo(rig.get("/a").get("stats"))
                .hasToString(
                        "{\"payable\":5,\"immature\":0,\"hashrate\":2.0E14,\"onlineWorkers\":1,\"offlineWorkers\":2,\"unsettled\":0}");
    }

    @ParameterizedTest
    @CsvSource({
        "filter=all, abcdef",
        "order=desc, fedcba",
        "sort=balance, badcef",
        "sort=balance&order=asc, cefadb",
        "sort=hashrate, cabdef",
        "sort=offline, facbde",
        "filter=offline&sort=hashrate&order=asc, fac",
        "filter=mining, ac",
        "filter=not-mining, bdef",
        "filter=unpaid, abd",
        "filter=held, b",
        "filter=closed, d",
        "filter=address-change, e",
        "search=BCRT1QW508&sort=balance, e"
    })
    void pagesOfAnySizeAndTheExportHaveTheSameOrder(String query, String names) {
        for (int limit : List.of(1, 2, 50)) {
            List<String> listed = new ArrayList<>();
            String cursor = "";
            do {
                JsonNode page = rig.get("?" + query + "&limit=" + limit + "&cursor=" + cursor);
                assertThat(page.get("matched").asInt()).isEqualTo(names.length());
                assertThat(page.get("total").asInt()).isEqualTo(6);
                listed.addAll(page.findValuesAsText("name"));
                cursor = page.get("next").asText("");
            } while (!cursor.isEmpty());
            assertThat(listed).containsExactly(names.split(""));
        }
        String export =
                rig.http.admin("GET", ACCOUNTS + "?format=csv&" + query, null).body();
        assertThat(export.lines().skip(1).map(line -> line.substring(0, 1))).containsExactly(names.split(""));
    }

    @Test
    void invalidQueriesAreRejected() {
        String byBalance = rig.get("?sort=balance&limit=1").get("next").asText();
        for (String query : List.of(
                "sort=fee", "filter=rich", "order=up", "sort=hashrate&cursor=" + byBalance, "format=csv&limit=1")) {
            assertThat(rig.http.admin("GET", ACCOUNTS + "?" + query, null).statusCode())
                    .as(query)
                    .isEqualTo(400);
        }
    }

    @Test
    void aSignUpKeyLearnsNothingAboutBalancesOrWorkers() {
        String key = rig.key("accounts:write");

        assertThat(CustomersRig.ok(rig.http.getAs(key, ACCOUNTS + "?filter=held"))
                        .at("/items/0/stats")
                        .isNull())
                .isTrue();
        assertThat(CustomersRig.ok(rig.http.getAs(key, ACCOUNTS + "/b"))
                        .get("stats")
                        .isNull())
                .isTrue();
        for (String query : List.of("sort=balance", "filter=unpaid", "filter=not-mining", "format=csv&sort=hashrate")) {
            assertThat(rig.http.getAs(key, ACCOUNTS + "?" + query).statusCode())
                    .as(query)
                    .isEqualTo(403);
        }
    }
}
