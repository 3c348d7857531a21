package io.otedama.gateway;

import static io.otedama.gateway.EarningsJournal.AMOUNT;
import static io.otedama.gateway.EarningsJournal.DAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PaymentNoteRecord;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An operator is alerted to an unassigned upstream payment and distributes it over HTTP. */
class EarningsRoutesTest {
    private static final String ADMIN = "/api/v1/admin/";

    @Test
    void unassignedPaymentRaisesAnAlarmAndIsDistributedOnce() {
        RigPool rigPool = pool(EarningsJournal.create());
        try (GatewayRig rig = GatewayRig.over(rigPool)) {
            assertThat(unassigned(rig)).isEqualTo(AMOUNT);
            assertThat(owed(rigPool)).isZero();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> rigPool.pool.control().orElseThrow().alarms().stream()
                            .anyMatch(alarm -> alarm.kind().equals("EARNINGS_UNASSIGNED")));

            assertThat(assign(rig, "2024-02-30", false).statusCode()).isEqualTo(400);
            assertThat(assign(rig, "2024-03-02", false).statusCode()).isEqualTo(409);
            JsonNode preview = GatewayRig.json(assign(rig, DAY, true));
            assertThat(preview.at("/parts/0/account").asText()).isEqualTo(RigPool.ALICE);
            assertThat(unassigned(rig)).isEqualTo(AMOUNT);

            assertThat(assign(rig, DAY, false).statusCode()).isEqualTo(200);
            assertThat(assign(rig, DAY, false).statusCode()).isEqualTo(409);
            assertThat(unassigned(rig)).isZero();
            assertThat(owed(rigPool))
                    .isEqualTo(AMOUNT * 99 / 100)
                    .isEqualTo(preview.at("/parts/0/amount").asLong());
        } finally {
            rigPool.pool.close();
        }
    }

    @Test
    void dayIsWrittenOffOnceAndThenReportedAsSettled() {
        RigPool rigPool = pool(EarningsJournal.create());
        try (GatewayRig rig = GatewayRig.over(rigPool)) {
            assertThat(writeOff(rig, "yesterday", false).statusCode()).isEqualTo(400);
            assertThat(writeOff(rig, "2024-03-02", false).statusCode()).isEqualTo(409);
            JsonNode preview = GatewayRig.json(writeOff(rig, DAY, true));
            assertThat(preview.at("/days/0/date").asText()).isEqualTo(DAY);
            assertThat(GatewayRig.json(assign(rig, DAY, true)).get("settledDays"))
                    .isEmpty();

            assertThat(GatewayRig.json(writeOff(rig, DAY, false)).get("expected"))
                    .isEqualTo(preview.get("expected"));

            assertThat(writeOff(rig, DAY, false).statusCode()).isEqualTo(409);
            assertThat(GatewayRig.json(assign(rig, DAY, true))
                            .at("/settledDays/0")
                            .asText())
                    .isEqualTo(DAY);
            assertThat(owed(rigPool)).isZero();
        } finally {
            rigPool.pool.close();
        }
    }

    @Test
    void aRestoredPoolAssignsOnlyAdditionalMoneyUntilItIsReconciled() {
        InMemoryJournal journal = EarningsJournal.create();
        journal.append(new BootRecord()
                .encode(LittleEndian.bytes(128), 1, 0, Hash256.ZERO, "test")
                .withNewestRules());
        journal.append(PaymentNoteRecord.restored(1));
        journal.flush();
        RigPool rigPool = pool(journal);
        try (GatewayRig rig = GatewayRig.over(rigPool)) {
            assertThat(assign(rig, DAY, false).body()).contains("ledger reconcile");
            assertThat(owed(rigPool)).isZero();

            String additional = EarningsJournal.assignment(DAY, false).replace("{", "{\"additional\":true,");
            assertThat(rig.admin("POST", ADMIN + "ledger/assign", additional).statusCode())
                    .isEqualTo(200);
            assertThat(owed(rigPool)).isEqualTo(AMOUNT * 99 / 100);
        } finally {
            rigPool.pool.close();
        }
    }

    private static RigPool pool(InMemoryJournal journal) {
        return new RigPool(
                false,
                builder -> builder.payout(PayoutTerms.parse("prop:fee=100")).journal(journal));
    }

    private static HttpResponse<String> writeOff(GatewayRig rig, String day, boolean dryRun) {
        return rig.admin("POST", ADMIN + "ledger/write-off", EarningsJournal.writeOff(day, dryRun));
    }

    private static HttpResponse<String> assign(GatewayRig rig, String day, boolean dryRun) {
        return rig.admin("POST", ADMIN + "ledger/assign", EarningsJournal.assignment(day, dryRun));
    }

    private static long unassigned(GatewayRig rig) {
        return GatewayRig.json(rig.admin("GET", ADMIN + "earnings", null))
                .get("unassigned")
                .asLong();
    }

    private static long owed(RigPool rigPool) {
        return rigPool.pool.coins().get(0).balances().getOrDefault(Bucket.PAYABLE, 0L);
    }
}
