package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.PoolCoin;
import io.otedama.Withdrawal;
import io.otedama.account.Account;
import io.otedama.error.FeedPositionException;
import io.otedama.ledger.LedgerPosition;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.embed.Otedama;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool continues on the directories with named accounts that release 330c9815e wrote. */
@Tag(Tags.SLOW)
class ReleasedAccountsIT extends ReleasedDirectories {
    private static final String RESERVE = "pool:reserve";

    @Test
    void namedAccountsKeepEarningAndAreNotPaidTwice() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(ACCOUNTS, directory)) {
            try (Otedama pool = pools.fppsPool().start()) {
                assertThat(pool.accounts().watchedBy(pools.released.value("watcher secret")))
                        .map(Account::name)
                        .contains("alice");
                repeatReleasedRequests(pool);

                pools.mineShare(pool, "alice");
                pools.confirmPayments(pool);
                assertThat(pool.payouts().runNow().join().openPayments()).isEqualTo(1);
                pools.confirmPayments(pool);
            }

            assertThat(pools.run("ledger verify --data pool")).hasSize(2);
            assertThat(balances(pools.root.resolve("pool")))
                    .isEqualTo(balances(pools.released.value("ledger after another share and payout")));
        }
    }

    /** The release has applied these, so they must move nothing. */
    private static void repeatReleasedRequests(Otedama pool) {
        PoolCoin coin = pool.pool().coins().get(0);
        Correction rebate = new Correction(RESERVE, "carol", 2_000_000L, "rebate").withReference("rebate-1");
        Withdrawal rent = new Withdrawal(RESERVE, 5_000_000, "rent").withReference("rent-1");

        assertThat(coin.corrections().write(rebate).repeated()).isTrue();
        assertThat(coin.treasury().withdraw(rent).repeated()).isTrue();
        assertThat(pool.accounts().settle("bob", "BTC", 100_000_000).join().amount())
                .isZero();
    }

    /** The wallet paid Alice 80,000,000 beyond her restored balance, and the release has offset 30,000,000 of that. */
    @Test
    void restoredPoolOffsetsTheRemainingOverpaymentOnce() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(RESTORED, directory)) {
            try (Otedama pool = pools.fppsPool().start()) {
                PoolCoin coin = pool.pool().coins().get(0);
                Correction rebate = new Correction(RESERVE, "alice", 60_000_000L, "rebate");

                assertThat(List.of(
                                coin.corrections().write(rebate),
                                coin.corrections().write(rebate)))
                        .extracting(CorrectionReport::alreadyPaid)
                        .containsExactly(50_000_000L, 0L);
                PayoutStatus status = pool.payouts().runNow().join();
                assertThat(status.openPayments()).as(status.reason()).isEqualTo(1);

                LedgerPosition lost = LedgerPosition.parse(pools.released.value("lost feed position"));
                assertThatThrownBy(() -> pool.ledgerFeed(lost))
                        .isInstanceOfSatisfying(
                                FeedPositionException.class,
                                e -> assertThat(e.reason()).isEqualTo(FeedPositionException.Reason.DIVERGED));
            }
            assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
        }
    }
}
