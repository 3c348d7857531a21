package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.otedama.Accounts;
import io.otedama.Correction;
import io.otedama.LedgerFeed;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolState;
import io.otedama.ShareFeed;
import io.otedama.account.Account;
import io.otedama.ledger.LedgerPosition;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestPool;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the parts that a pool hands to its application do when they or the pool are closed. */
@ExtendWith(PoolExtension.class)
@Tag(Tags.SLOW)
class HandleLifetimeIT {
    @Test
    void closingThePayoutsStopsNothingButClosingTheEngineEndsThePool(TestPool kit) {
        kit.use(Otedama.builder());
        Otedama pool = kit.payout("prop").instance(Otedama.class);
        kit.mineBlock();
        kit.matureBlocks();

        try (PayoutRun payouts = pool.payouts()) {
            assertThat(payouts.status().openPayments()).isZero();
        }
        assertThat(kit.pay()).containsOnlyKeys(kit.address("miner"));

        try (Pool engine = pool.pool()) {
            assertThat(engine.coins()).hasSize(1);
        }
        assertThat(pool.health().state()).isEqualTo(PoolState.STOPPED);
        assertThat(pool.awaitTermination()).isEqualTo(PoolState.STOPPED);
    }

    @Test
    void whatNeedsNoRunningLedgerCanStillBeReadAfterClose(TestPool kit) {
        kit.use(Otedama.builder()).store(new InMemoryQueryStore());
        Otedama pool = kit.payout("prop").instance(Otedama.class);
        pool.accounts().put(Account.named("alice")).join();
        try (LedgerFeed entries = pool.ledgerFeed(LedgerPosition.START);
                ShareFeed shares = pool.shareFeed(ShareFeed.Position.behind(0))) {
            kit.mineBlock();
            assertThat(pool.query().account("alice")).isPresent();
            pool.close();

            assertThat(entries.poll()).isPresent();
            assertThat(shares.poll()).isPresent();
        }
        try (LedgerFeed entries = pool.ledgerFeed(LedgerPosition.START);
                ShareFeed shares = pool.shareFeed(ShareFeed.Position.behind(0))) {
            assertThat(entries.poll()).isPresent();
            assertThat(shares.poll()).isPresent();
        }
        pool.pool().control().orElseThrow().drain();
        assertThat(pool.accounts().find("alice")).isPresent();
        assertThat(pool.payouts().status().openPayments()).isZero();
        assertThat(pool.query().account("alice")).isPresent();
    }

    @Test
    void aClosedPoolRejectsCallsAsAnIllegalState(TestPool kit) {
        kit.use(Otedama.builder());
        Otedama pool = kit.payout("prop").instance(Otedama.class);
        PoolCoin coin = pool.pool().coins().get(0);
        PoolQuery query = pool.query();
        PayoutRun payouts = pool.payouts();
        Accounts accounts = pool.accounts();
        PoolControl control = pool.pool().control().orElseThrow();
        assertThat(query.account("alice")).isEmpty();

        pool.close();

        List<ThrowingCallable> calls = List.of(
                () -> pool.balance("alice"),
                pool::snapshot,
                () -> query.account("alice"),
                () -> coin.balance("alice"),
                coin::balances,
                () -> coin.corrections().write(new Correction("pool:fee", kit.address("a"), 1L, "rebate")),
                payouts::plan,
                () -> payouts.hold("audit"),
                payouts::release,
                () -> control.ban("192.0.2.1", Duration.ofHours(1), "abuse"),
                () -> control.unban("192.0.2.1"),
                () -> control.fixDifficulty("alice.rig", null));
        List<ThrowingCallable> futures = List.of(
                () -> payouts.runNow().join(),
                () -> payouts.preview().join(),
                () -> payouts.spendable().join(),
                () -> accounts.put(Account.named("alice")).join(),
                () -> accounts.settle("alice", "BTC", 1).join());
        assertSoftly(softly -> {
            calls.forEach(call -> softly.assertThatThrownBy(call, "call %d", calls.indexOf(call))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("pool is closed"));
            futures.forEach(call -> softly.assertThatThrownBy(call, "future %d", futures.indexOf(call))
                    .hasCauseInstanceOf(IllegalStateException.class));
        });
        assertThat(pool.health().state()).isEqualTo(PoolState.STOPPED);
    }
}
