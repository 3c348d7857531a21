package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.RecordView;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests open payments from a wallet that is no longer configured after a restart. */
class UnfollowedPaymentsTest {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();

    private final VirtualClock clock = new VirtualClock(1_700_000_000);

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns a journal with one open payment for the primary coin and one for the merged coin. */
    private FaultyJournal payments() {
        long now = clock.epochMillis();
        Input coin = new Input(Hash256.ZERO, 0);
        Output output = new Output(AccountTable.FIRST_MINER, 5_000, 5_000);
        List<RecordView> payment = List.of(
                new CorrectionRecord().encode(bytes(), now, 5_000, "pool:fee", PlainPool.ADDRESS, "test"),
                new PaymentIntentRecord()
                        .encode(bytes(), now, 1, Hash256.ZERO, 10, List.of(coin), List.of(output), new byte[] {1}));
        FaultyJournal journal = new FaultyJournal();
        payment.forEach(journal::append);
        payment.forEach(record -> journal.append(MergedRecord.of(NAMECOIN.name(), record)));
        journal.flush();
        return journal;
    }

    @ParameterizedTest
    @CsvSource({"false, DEGRADED", "true, UP"})
    void openPaymentsDegradeAtOnceOrWithManualPaymentsAfterMempoolExpiry(boolean paysManually, Status atFirst) {
        String namecoinAddress = Address.ofScript(Hex.decode("76a914" + "11".repeat(20) + "88ac"), NAMECOIN)
                .orElseThrow()
                .canonical();
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), new FakeFrontEnd())
                .clock(clock)
                .manualPayments(paysManually)
                .journal(payments())
                .payout(PayoutTerms.of("prop"))
                .merge(MergedCoin.of(NAMECOIN, new FakeMergedNode(1, FakeNode.HARD_BITS), namecoinAddress))
                .build()) {
            pool.start();
            assertPayments(pool, atFirst);
            clock.advance(Duration.ofDays(13));
            assertPayments(pool, atFirst);
            clock.advance(Duration.ofDays(2));
            assertPayments(pool, Status.DEGRADED);
        }
    }

    private static void assertPayments(Pool pool, Status status) {
        assertThat(pool.health().components())
                .filteredOn(part -> part.component().startsWith("payments"))
                .extracting(ComponentHealth::component, ComponentHealth::status)
                .containsExactlyInAnyOrder(tuple("payments", status), tuple("payments NMC", status));
    }
}
