package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.TransactionPlan;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A preview lists every payee of a large payout. */
@Tag(Tags.SLOW)
class PayoutPreviewRoutesTest {
    private static final String PATH = "/api/v1/admin/payout/preview";
    private static final int PAYEES = 3 * TransactionPlan.MAX_OUTPUTS;

    private static InMemoryJournal journalWithDebts() {
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        for (int miner = 1; miner <= PAYEES; miner++) {
            journal.append(
                    new CorrectionRecord().encode(bytes, 0, 10_000L + miner, "chain", FakeAddresses.of(miner), "test"));
        }
        journal.flush();
        return journal;
    }

    @Test
    void pagesAddUpToTheTotalAndASearchFindsTheSmallestPayee() {
        RigPool pool = RigPool.withWallet(builder -> builder.journal(journalWithDebts()));
        try (GatewayRig rig = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)))) {
            JsonNode preview;
            do {
                preview = GatewayRig.json(rig.admin("GET", PATH, null));
            } while (preview.has("state") && !preview.has("preview"));
            String payees = PATH + "/" + preview.at("/preview/id").asText() + "/payees?limit=500";

            Map<String, Long> listed = new HashMap<>();
            for (String cursor = ""; cursor != null; ) {
                JsonNode page = GatewayRig.json(rig.admin("GET", payees + "&cursor=" + cursor, null));
                page.get("items")
                        .forEach(item -> listed.put(
                                item.get("account").asText(), item.get("amount").asLong()));
                cursor = page.get("next").textValue();
            }

            assertThat(listed).hasSize(PAYEES);
            assertThat(listed.values().stream().mapToLong(Long::longValue).sum())
                    .isEqualTo(preview.at("/preview/total").asLong());
            assertThat(preview.at("/preview/transactions").asInt()).isGreaterThan(1);
            assertThat(GatewayRig.json(rig.admin("GET", payees + "&search=" + FakeAddresses.of(1), null))
                            .get("items"))
                    .singleElement()
                    .satisfies(item -> assertThat(item.get("amount").asLong()).isEqualTo(10_001));
        } finally {
            pool.pool.close();
        }
    }
}
