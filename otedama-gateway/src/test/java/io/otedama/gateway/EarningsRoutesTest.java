package io.otedama.gateway;

import static io.otedama.gateway.EarningsJournal.AMOUNT;
import static io.otedama.gateway.EarningsJournal.DAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An operator learns of an unassigned upstream payment, and shares it over HTTP. */
class EarningsRoutesTest {
    private static final String ADMIN = "/api/v1/admin/";

    @Test
    void anUnassignedPaymentRaisesAnAlarmAndIsSharedOnce() {
        RigPool own = new RigPool(
                false,
                builder -> builder.payout(PayoutTerms.parse("prop:fee=100")).journal(EarningsJournal.create()));
        try (GatewayRig rig = GatewayRig.over(own)) {
            assertThat(unassigned(rig)).isEqualTo(AMOUNT);
            assertThat(owed(own)).isZero();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> own.pool.control().orElseThrow().alarms().stream()
                            .anyMatch(alarm -> alarm.kind().equals("EARNINGS_UNASSIGNED")));

            assertThat(assign(rig, "2024-02-30", false).statusCode()).isEqualTo(400);
            assertThat(assign(rig, "2024-03-02", false).statusCode()).isEqualTo(409);
            JsonNode preview = GatewayRig.json(assign(rig, DAY, true));
            assertThat(preview.at("/parts/0/account").asText()).isEqualTo(RigPool.ALICE);
            assertThat(unassigned(rig)).isEqualTo(AMOUNT);

            assertThat(assign(rig, DAY, false).statusCode()).isEqualTo(200);
            assertThat(assign(rig, DAY, false).statusCode()).isEqualTo(409);
            assertThat(unassigned(rig)).isZero();
            assertThat(owed(own))
                    .isEqualTo(AMOUNT * 99 / 100)
                    .isEqualTo(preview.at("/parts/0/amount").asLong());
        } finally {
            own.pool.close();
        }
    }

    private static HttpResponse<String> assign(GatewayRig rig, String day, boolean dryRun) {
        return rig.admin("POST", ADMIN + "ledger/assign", EarningsJournal.assignment(day, dryRun));
    }

    private static long unassigned(GatewayRig rig) {
        return GatewayRig.json(rig.admin("GET", ADMIN + "earnings", null))
                .get("unassigned")
                .asLong();
    }

    private static long owed(RigPool own) {
        return own.pool.coins().get(0).balances().getOrDefault(Bucket.PAYABLE, 0L);
    }
}
