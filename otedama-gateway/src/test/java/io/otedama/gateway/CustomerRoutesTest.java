package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.offline.ReplayedReport;
import io.otedama.spi.PeriodReport;
import io.otedama.testkit.Tags;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pages of a hosting pool read: a customer's days, and the pending address changes. */
class CustomerRoutesTest {
    private static HostingRig rig;

    @BeforeAll
    static void start() {
        rig = new HostingRig();
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    private static String day(int index) {
        return rig.firstDay.plusDays(index).toString();
    }

    @Test
    void theStatementNamesTheDaysThatAReceiptPaysFor() {
        JsonNode items = rig.read("miners/acme/statement").get("items");

        assertThat(items.at("/0/description").asText()).endsWith("for work on " + day(0));
        assertThat(items.at("/1/description").asText()).endsWith("for work from " + day(1) + " to " + day(2));
        assertThat(items.findValues("reason")).allMatch(JsonNode::isNull);
    }

    @Test
    void everyDayAgreesWithTheStatementAndTheReport() {
        for (int i = 0; i < 3; i++) {
            String date = day(i);
            JsonNode shown = rig.read("miners/acme/days?month=" + date.substring(0, 7)).findParents("date").stream()
                    .filter(item -> item.get("date").asText().equals(date))
                    .findFirst()
                    .orElseThrow();
            long from = rig.start + i * HostingRig.DAY;
            PeriodReport.Row reported =
                    ReplayedReport.of(rig.journal, null, from, from + HostingRig.DAY, sequence -> {}).rows().stream()
                            .filter(row -> row.account().equals("acme"))
                            .findFirst()
                            .orElseThrow();

            assertThat(Stream.of("net", "fee", "uptimeBasisPoints")
                            .map(field -> shown.get(field).asLong()))
                    .containsExactly(reported.net(), reported.commission(), reported.uptimeBasisPoints());
            assertThat(shown.get("hashrate").asDouble())
                    .isCloseTo(i < 2 ? 600e12 : 400e12, Percentage.withPercentage(1));
        }
        JsonNode total = rig.read("miners/acme/days").get("total");
        JsonNode statement = rig.read("miners/acme/statement");
        assertThat(total.get("net")).isEqualTo(statement.get("credits"));
        assertThat(total.get("fee")).isEqualTo(statement.get("fee"));
    }

    @Test
    void theAverageCoversOnlyTheDaysThatTheUpstreamHasPaidFor() {
        JsonNode days = rig.read("miners/acme/days");

        assertThat(days.at("/average/days/first").asText()).isEqualTo(day(0));
        assertThat(days.at("/average/days/last").asText()).isEqualTo(day(2));
        assertThat(days.at("/average/net").asLong())
                .isPositive()
                .isEqualTo(days.at("/total/net").asLong() / 3);
    }

    @Test
    void monthsWithoutWorkAreEmptyAndInvalidOnesAreRejected() {
        for (String month : List.of("2001-01", "9999-12")) {
            assertThat(rig.read("miners/acme/days?month=" + month).get("items")).isEmpty();
        }
        assertThat(rig.http
                        .admin("GET", "/api/v1/miners/acme/days?month=2026-13", null)
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void aWorkerIsFoundByItsNameAsTyped() {
        assertThat(rig.read("workers?search=" + GatewayRig.encode("hall-Å")).get("items"))
                .hasSize(1);
        assertThat(rig.read("workers/" + GatewayRig.encode("acme.Hall-Å"))
                        .get("name")
                        .asText())
                .isEqualTo("acme.Hall-%C3%85");
    }

    @Test
    void noShareRateIsPredictedForADeadWorker() {
        assertThat(rig.read("workers/" + GatewayRig.encode("acme.Hall-Å"))
                        .get("difficultyExplanation")
                        .asText())
                .contains("not enough recent shares");
    }

    @Test
    @Tag(Tags.SLOW)
    void allPendingAddressChangesAreCountedAndTwentyAreListed() {
        List<Account> customers = IntStream.range(0, 21)
                .mapToObj(i -> Account.named("c" + i).withPayout("BTC", Payout.to(RigPool.ALICE)))
                .toList();
        rig.accounts.putAll(customers).join();
        assertThat(rig.read("admin/address-changes").get("total").asInt()).isZero();
        rig.accounts
                .putAll(customers.stream()
                        .map(account -> account.withVersion(1).withPayout("BTC", Payout.to(RigPool.BOB)))
                        .toList())
                .join();

        HttpResponse<String> response = rig.http.admin("GET", "/api/v1/admin/address-changes", null);
        assertThat(new OpenApiDocument().errors("GET /api/v1/admin/address-changes", response))
                .isEmpty();
        assertThat(GatewayRig.json(response).get("total").asInt()).isEqualTo(21);
        assertThat(GatewayRig.json(response).get("items")).hasSize(20);
    }
}
