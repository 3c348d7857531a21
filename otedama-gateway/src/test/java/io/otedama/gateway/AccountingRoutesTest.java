package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.Tags;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Statements, finances, withdrawals and lost blocks of a running pool, over HTTP. */
class AccountingRoutesTest {
    private static final String ADMIN = "/api/v1/admin/";
    private static final String STATEMENT = "/api/v1/miners/" + RigPool.ALICE + "/statement";

    private RigPool pool;
    private GatewayRig rig;

    private final FakeWallet wallet = new FakeWallet();
    private final InMemoryMetrics metrics = new InMemoryMetrics();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final PoolClock clock = new PoolClock() {
        @Override
        public long epochMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime() + skippedNanos.get();
        }
    };

    private void start(String scheme) {
        pool = new RigPool(
                false,
                builder -> builder.payout(PayoutTerms.parse(scheme))
                        .store(new InMemoryQueryStore())
                        .clock(clock)
                        .metrics(metrics)
                        .payments(
                                wallet,
                                PaymentPolicy.defaults()
                                        .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1))));
        rig = GatewayRig.over(pool);
        pool.mineMature(RigPool.ALICE_RIG);
    }

    /** Starts a pool that owes Alice this amount, without mining a block. Its payout runs need approval. */
    private void startOwing(long amount) {
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        journal.append(new CorrectionRecord().encode(bytes, 0, amount, "chain", RigPool.ALICE, "test"));
        journal.flush();
        wallet.fund(10_000_000_000L);
        PaymentPolicy policy = PaymentPolicy.defaults()
                .withThreshold(10_000)
                .withApproval(PaymentPolicy.Approval.HELD)
                .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1));
        pool = new RigPool(false, builder -> builder.journal(journal).payments(wallet, policy));
        rig = GatewayRig.over(pool);
    }

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private JsonNode get(String path) {
        return GatewayRig.json(rig.admin("GET", path, null));
    }

    private JsonNode finances() {
        return get(ADMIN + "balances").path("items").get(0);
    }

    @Test
    void aManualPaymentDebitsItsDeductedFeeToo() {
        startOwing(50_000);
        String payment = "{\"txid\":\"%s\",\"amounts\":{\"%s\":30000},\"deductedFee\":700}"
                .formatted("1f".repeat(32), RigPool.ALICE);

        HttpResponse<String> booked = rig.admin("POST", ADMIN + "payout/paid", payment);

        assertThat(booked.statusCode()).as(booked::body).isEqualTo(200);
        assertThat(GatewayRig.json(booked).path("amount").asLong()).isEqualTo(30_000);
        assertThat(finances().path("payable").asLong()).isEqualTo(50_000 - 30_000 - 700);
    }

    @Test
    void aRunThatIsMadeDueStillWaitsForApproval() {
        startOwing(50_000);

        assertThat(rig.admin("POST", ADMIN + "payout/run", "{}").statusCode()).isBetween(200, 202);

        PayoutRun payouts = pool.pool.payouts().orElseThrow();
        assertThat(payouts.refresh().join().state()).isEqualTo(PayoutStatus.State.AWAITING_APPROVAL);
        assertThat(finances().path("payable").asLong()).isEqualTo(50_000);
    }

    @Test
    @Tag(Tags.SLOW)
    void pausingAndResumingPayoutsStartsNoPayout() {
        wallet.fund(10_000_000_000L);
        start("prop");
        assertThat(rig.admin("POST", ADMIN + "payout/hold", "{}").statusCode()).isBetween(200, 202);
        await().until(() -> get(ADMIN + "payout").at("/status/state").asText().equals("HELD"));

        assertThat(rig.admin("POST", ADMIN + "payout/release", "{}").statusCode())
                .isBetween(200, 202);

        PayoutRun payouts = pool.pool.payouts().orElseThrow();
        assertThat(payouts.refresh().join().state()).isNotEqualTo(PayoutStatus.State.HELD);
        assertThat(finances().path("paying").asLong()).isZero();
        assertThat(finances().path("payable").asLong()).isPositive();
    }

    @Test
    @Tag(Tags.SLOW)
    void matureBlockRemovedByReorgIsShownAsLostAndCanBeReversed() {
        start("prop:fee=100");
        long owed = finances().path("owed").asLong();
        String reversal = "{\"block\":\"" + pool.mature + "\",\"reason\":\"=deep reorg\"}";
        assertThat(rig.admin("POST", ADMIN + "ledger/reverse", reversal).statusCode())
                .isEqualTo(409);

        pool.loseMature();

        await().until(() ->
                get("/api/v1/blocks/" + pool.mature).path("status").asText().equals("LOST"));
        assertThat(get("/api/v1/blocks/" + pool.mature).path("confirmations").isNull())
                .isTrue();
        assertThat(get("/api/v1/components").toString()).contains("mature blocks left");
        assertThat(pool.pool.payouts().orElseThrow().runNow().join().state()).isEqualTo(PayoutStatus.State.HELD);

        JsonNode done = GatewayRig.json(rig.admin("POST", ADMIN + "ledger/reverse", reversal));

        assertThat(done.path("reversed").asLong()).isEqualTo(owed).isPositive();
        assertThat(finances().path("owed").asLong()).isZero();
        assertThat(finances().path("feesEarned").asLong()).isZero();
        await().until(() -> !get("/api/v1/components").toString().contains("mature blocks left"));
        await().until(() -> get(STATEMENT).path("corrections").asLong() == -owed);
        assertThat(get(STATEMENT).path("credits").asLong()).isEqualTo(owed);
        assertThat(get(STATEMENT).path("closing").asLong()).isZero();
        assertThat(rig.admin("GET", STATEMENT + "?format=csv", null).body()).contains(",'=deep reorg");
        assertThat(rig.get(STATEMENT).body()).contains("REVERSAL").doesNotContain("deep reorg");
    }

    @Test
    @Tag(Tags.SLOW)
    void aWithdrawalLowersTheFeeBalanceAndAnEmptyWalletIsInsolvent() {
        start("prop:fee=100");
        long fees = finances().path("fees").asLong();

        HttpResponse<String> tooMuch =
                rig.admin("POST", ADMIN + "ledger/withdraw", "{\"amount\":" + (fees + 1) + ",\"reason\":\"rent\"}");
        rig.admin("POST", ADMIN + "ledger/withdraw", "{\"amount\":5,\"reason\":\"rent\",\"dryRun\":true}");
        rig.admin("POST", ADMIN + "ledger/withdraw", "{\"amount\":\"0.00000007 BTC\",\"reason\":\"rent\"}");

        JsonNode after = finances();
        assertThat(tooMuch.statusCode()).isEqualTo(409);
        assertThat(after.path("feesEarned").asLong()).isEqualTo(fees);
        assertThat(after.path("fees").asLong()).isEqualTo(fees - 7);
        assertThat(after.path("withdrawn").asLong()).isEqualTo(7);
        assertThat(after.path("surplus").asLong())
                .isEqualTo(-after.path("owed").asLong())
                .isNegative();
        assertThat(after.path("solvency").asDouble(-1)).isZero();
        assertThat(rig.get("/api/v1/miners/pool:fee/statement").statusCode()).isEqualTo(404);
        await().until(() ->
                get("/api/v1/miners/pool:fee/statement").path("payments").asLong() == -7);
    }

    @Test
    @Tag(Tags.SLOW)
    void aWithdrawalWithAReferenceIsBookedOnce() {
        start("prop:fee=100");
        long fees = finances().path("fees").asLong();
        String withdrawal = "{\"amount\":" + fees + ",\"reason\":\"rent\",\"reference\":\"may\"}";

        JsonNode first = GatewayRig.json(rig.admin("POST", ADMIN + "ledger/withdraw", withdrawal));
        JsonNode second = GatewayRig.json(rig.admin("POST", ADMIN + "ledger/withdraw", withdrawal));
        HttpResponse<String> otherAmount =
                rig.admin("POST", ADMIN + "ledger/withdraw", withdrawal.replace("" + fees, "5"));

        assertThat(first.path("repeated").asBoolean(true)).as("%s", first).isFalse();
        assertThat(second.path("repeated").asBoolean()).as("%s", second).isTrue();
        assertThat(second.get("record")).isEqualTo(first.get("record"));
        assertThat(otherAmount.statusCode()).isEqualTo(400);
        assertThat(otherAmount.body())
                .contains("already used to withdraw "
                        + BigDecimal.valueOf(fees, 8).stripTrailingZeros().toPlainString() + " BTC");
        assertThat(finances().path("withdrawn").asLong()).isEqualTo(fees);
    }

    @Test
    @Tag(Tags.SLOW)
    void theSolvencyMetricFollowsTheWallet() {
        start("prop");
        wallet.fund(finances().path("payable").asLong() / 4);

        skippedNanos.addAndGet(Duration.ofSeconds(15).toNanos()); // The minimum interval between two measurements.

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(metrics.snapshot().gauges()).containsEntry("ledger.solvency", 0.25));
    }

    @Test
    @Tag(Tags.SLOW)
    void creditsListShowsTheAmountOwedUnderPps() {
        start("pps:reserve=100000000000");
        String credits = "/api/v1/miners/" + RigPool.ALICE + "/credits";

        await().until(() -> !get(credits).path("items").isEmpty());

        JsonNode credit = get(credits).path("items").get(0);
        assertThat(credit.path("kind").asText()).isEqualTo("SHARES");
        assertThat(credit.path("owed").asLong())
                .isEqualTo(finances().path("owed").asLong())
                .isPositive();
        assertThat(get(STATEMENT).path("closing").asLong())
                .isEqualTo(credit.path("owed").asLong());
        assertThat(new OpenApiDocument().errors("GET /api/v1/miners/{account}/credits", rig.get(credits)))
                .isEmpty();
    }
}
