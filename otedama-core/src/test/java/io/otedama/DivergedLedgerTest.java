package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.payout.PayoutTerms;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class DivergedLedgerTest {
    @Test
    void aLedgerThatDiffersFromItsJournalStopsPayouts() {
        VirtualClock clock = new VirtualClock(1_700_000_100);
        try (Pool pool = PlainPool.builder(new FakeNode(0x2000ffff), new FakeFrontEnd())
                .clock(clock)
                .payout(PayoutTerms.parse("pplns"))
                .ledgerStore(new InMemoryLedgerStore())
                .build()) {
            pool.start();
            pool.coins().get(0).treasury().operatorLedger().preview(new UnjournaledCredit());

            clock.advance(Duration.ofHours(1));

            await().untilAsserted(() -> assertThat(pool.health().components())
                    .extracting(health -> health.code())
                    .contains("LEDGER_DIVERGED", "PAYMENTS_HELD_BY_POOL"));
        }
    }

    private record UnjournaledCredit() implements OperatorAction<Boolean> {
        @Override
        public Boolean preview(CoinLedger ledger) {
            return ledger.gate().ask(accounting -> {
                accounting.credits().credit(1, 0, 1);
                return true;
            });
        }

        @Override
        public Boolean apply(CoinLedger ledger) {
            return preview(ledger);
        }
    }
}
