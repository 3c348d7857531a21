package io.otedama;

import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.session.ShareSubmission;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Times the reconciliation sheet of 100,000 named accounts that a lost run has paid, while a miner submits shares. */
@Tag(Tags.MANUAL)
class ReconciliationMeasurement {
    private static final int ACCOUNTS = 100_000;
    private static final int ACCOUNTS_PER_CALL = 1_000;
    private static final int TRANSACTIONS = 50;
    private static final long SHARE_INTERVAL_NS = 1_000_000;
    private static final long PART = COIN / 50;

    @Test
    void sheetAndApproval() {
        try (RestoreRig rig = new RestoreRig()) {
            loseAPayout(rig);
            FakeMiner miner = rig.pool.miner(name(0));

            Reconciliation sheet = whileMining("sheet", rig, miner, rig::sheet);
            assertThat(sheet.rows()).hasSizeGreaterThan(ACCOUNTS);
            whileMining("approval", rig, miner, () -> {
                rig.approve(sheet);
                return sheet;
            });

            assertThat(rig.payouts().refresh().join().state()).isEqualTo(State.IDLE);
        }
    }

    private static void loseAPayout(RestoreRig rig) {
        rig.scheme = "prop:fee=10%";
        rig.policy = rig.policy.withMaxOutputs(ACCOUNTS / TRANSACTIONS).withMaxFee(COIN);
        rig.start();
        for (int first = 0; first < ACCOUNTS; first += ACCOUNTS_PER_CALL) {
            List<Account> accounts = IntStream.range(first, first + ACCOUNTS_PER_CALL)
                    .mapToObj(i -> Account.named(name(i)).withPayout("BTC", Payout.to(FakeAddresses.of(100 + i))))
                    .toList();
            rig.pool.pool.accounts().putAll(accounts).join();
        }
        for (int i = 0; i < ACCOUNTS; i++) {
            FakeMiner miner = rig.pool.miner(name(i));
            rig.pool.mine(miner, 1);
            miner.session.close();
        }
        rig.backUp();
        IntStream.range(0, ACCOUNTS).forEach(i -> rig.divide(name(i), PART));
        IntStream.range(0, 2 * TRANSACTIONS).forEach(i -> rig.wallet.fund(ACCOUNTS * PART / TRANSACTIONS));
        rig.pay();
        rig.reward(BOUNDARY - 110, 2 * ACCOUNTS * PART);
        rig.restore();
        assertThat(rig.payouts().refresh().join().state()).isEqualTo(State.HELD);
    }

    private static String name(int number) {
        return "customer" + number;
    }

    private static <T> T whileMining(String label, RestoreRig rig, FakeMiner miner, Supplier<T> task) {
        long startNs = System.nanoTime();
        CompletableFuture<T> result = CompletableFuture.supplyAsync(task, work -> new Thread(work).start());
        long shares = 0;
        long longestNs = 0;
        while (!result.isDone()) {
            ShareSubmission share = rig.pool.solve(miner);
            long sentNs = System.nanoTime();
            submit(miner, share);
            longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
            shares++;
            LockSupport.parkNanos(SHARE_INTERVAL_NS);
        }
        System.out.printf(
                "%s: %d ms; %d shares, of which the slowest was answered in %d ms%n",
                label, (System.nanoTime() - startNs) / 1_000_000, shares, longestNs / 1_000_000);
        return result.join();
    }

    private static void submit(FakeMiner miner, ShareSubmission share) {
        try {
            assertThat(miner.submit(share).isAccepted()).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
