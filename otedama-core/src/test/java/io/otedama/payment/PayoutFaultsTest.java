package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.FeeRate;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeWallet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Makes the n-th call fail, or crashes the process there, for every n: each miner must be paid what is owed, exactly
 * once. A normal build tries every third n; the profile {@code long-runs} tries all.
 */
@Timeout(300)
class PayoutFaultsTest {
    private static final int MINERS = 5;
    private static final int ROUNDS = 14;
    private static final int STEP = SeededRandom.rounds(3, 1);
    private static final int FIRST =
            1 + SeededRandom.forTest(PayoutFaultsTest.class).nextInt(STEP);

    /** Two payees per transaction, so that a run makes several transactions. */
    private static final PaymentPolicy POLICY = PayoutRig.POLICY.withMaxOutputs(2);

    /** What happens at the n-th step. */
    private enum Fault {
        TIMEOUT_BEFORE(false, false, false),
        TIMEOUT_AFTER(true, false, false),
        CRASH_BEFORE(false, true, false),
        CRASH_AFTER(true, true, false),
        CRASH_BEFORE_AND_NODE_RESTART(false, true, true),
        CRASH_AFTER_AND_NODE_RESTART(true, true, true),
        TIMEOUT_AFTER_AND_NODE_RESTART(true, false, true);

        private final boolean after;
        private final boolean crash;
        private final boolean restart;

        Fault(boolean after, boolean crash, boolean restart) {
            this.after = after;
            this.crash = crash;
            this.restart = restart;
        }
    }

    /** Simulates the death of the process. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void nobodyIsPaidTwiceWhicheverWalletCallFails(Fault fault) throws Exception {
        int n = FIRST - STEP;
        boolean hit = true;
        while (hit) {
            n += STEP;
            PaymentPolicy policy =
                    n % 2 == 0 ? POLICY : POLICY.withFee(FeeRate.fixed(1_000), FeePayer.OUTPUTS, 1_000_000);
            try (PayoutRig rig = new PayoutRig(policy)) {
                hit = play(rig, fault, n);
                rig.assertSettled(MINERS);
            } catch (AssertionError e) {
                throw new AssertionError(fault + " at call " + n, e);
            }
        }
        assertThat(n).as("calls while everybody is paid").isGreaterThan(20);
    }

    private static boolean play(PayoutRig rig, Fault fault, int n) throws Exception {
        boolean[] hit = {false};
        LongConsumer hook = call -> {
            if (call == n) {
                hit[0] = true;
                if (fault.restart) {
                    rig.wallet.restart();
                }
                if (fault.crash) {
                    throw new Crash();
                }
                throw FakeWallet.unreachable(call);
            }
        };
        if (fault.after) {
            rig.wallet.after = hook;
        } else {
            rig.wallet.before = hook;
        }
        creditAllMiners(rig);
        playRounds(rig);
        return hit[0];
    }

    private static void creditAllMiners(PayoutRig rig) throws Exception {
        for (int miner = 1; miner <= MINERS; miner++) {
            rig.credit(miner, 10_000L * miner);
        }
    }

    private static void playRounds(PayoutRig rig) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            rig.dueRound();
            if (rig.errors.removeIf(Crash.class::isInstance)) {
                rig.reboot();
            }
            for (int miner = 1; miner <= MINERS; miner++) {
                assertThat(rig.received(miner)).isLessThanOrEqualTo(20_000L * miner);
            }
            rig.wallet.mine(1);
            if (round == 3) {
                creditAllMiners(rig); // Some of this is credited while payments are in flight.
            }
        }
    }

    /** An example is a class that can no longer be loaded. */
    @Test
    void errorIsReportedAndNextRoundPays() throws Exception {
        try (PayoutRig rig = new PayoutRig(POLICY)) {
            rig.credit(1, 20_000);
            rig.wallet.before = call -> {
                throw new NoClassDefFoundError("gone");
            };
            assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
            assertThat(rig.errors).singleElement().isInstanceOf(NoClassDefFoundError.class);
            rig.wallet.before = call -> {};
            assertThat(rig.round().state()).isEqualTo(State.IDLE);
            assertThat(rig.wallet.transactions()).hasSize(1);
        }
    }

    @Test
    void unresponsiveLedgerLeavesNoUtxoLocked() throws Exception {
        try (PayoutRig rig = new PayoutRig(POLICY)) {
            rig.credit(1, 20_000);
            long funds = rig.wallet.spendable();
            BooksGate unresponsiveAfterLocking = new BooksGate() {
                @Override
                public CompletableFuture<Long> publish(RecordView record) {
                    return rig.pipeline.publish(record);
                }

                @Override
                public <T> CompletableFuture<T> query(Function<Accounting, T> question) {
                    return rig.wallet.spendable() < funds
                            ? CompletableFuture.failedFuture(new TimeoutException())
                            : rig.pipeline.query(question);
                }

                @Override
                public JournalSource journal() {
                    return rig.journal;
                }
            };
            rig.run = new PayoutRun(
                    unresponsiveAfterLocking,
                    rig.wallet,
                    POLICY,
                    Network.BITCOIN_REGTEST,
                    rig.clock,
                    (where, error, isFatal) -> {});

            assertThat(rig.dueRound().reason()).contains("ledger is not responding");

            assertThat(rig.wallet.transactions()).isEmpty();
            assertThat(rig.wallet.spendable()).isEqualTo(funds);
        }
    }

    @Test
    void utxosThatUnreachableWalletDidNotUnlockAreUnlockedLater() throws Exception {
        try (PayoutRig rig = new PayoutRig(POLICY)) {
            rig.credit(1, 20_000);
            long funds = rig.wallet.spendable();
            rig.wallet.before = call -> {
                if (rig.wallet.hasLocks()) {
                    throw FakeWallet.unreachable(call);
                }
            };
            assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
            rig.wallet.before = call -> {};
            rig.run.hold("nothing new");

            rig.round();

            assertThat(rig.wallet.spendable()).isEqualTo(funds);
        }
    }

    /** The journal operation that fails. */
    private enum JournalFailure {
        APPEND,
        FLUSH
    }

    @ParameterizedTest
    @EnumSource(JournalFailure.class)
    void journalFailureLeavesNothingSentOrLocked(JournalFailure failure) throws Exception {
        int tried = 0;
        boolean hit = true;
        for (int n = 1; hit; n++, tried++) {
            try (PayoutRig rig = new PayoutRig(POLICY)) {
                creditAllMiners(rig);
                long begin = failure == JournalFailure.APPEND ? rig.journal.appends() : rig.journal.flushes();
                long at = begin + n;
                boolean[] failed = {false};
                LongPredicate fails = count -> {
                    failed[0] |= count == at;
                    return count == at;
                };
                if (failure == JournalFailure.APPEND) {
                    rig.journal.failAppend = fails;
                } else {
                    rig.journal.failFlush = fails;
                }
                for (int round = 0; round < ROUNDS; round++) {
                    rig.dueRound();
                    rig.wallet.mine(1);
                }
                hit = failed[0];
                rig.assertSettled(MINERS);
                long fees = 10_000_000 - rig.wallet.spendable() - 150_000;
                assertThat(fees).as("coins that stay locked").isBetween(1L, 50_000L);
            } catch (AssertionError e) {
                throw new AssertionError(failure + " number " + n, e);
            }
        }
        assertThat(tried).isGreaterThan(8);
    }

    @ParameterizedTest
    @EnumSource(JournalFailure.class)
    void nothingIsSentWhileJournalFails(JournalFailure failure) throws Exception {
        try (PayoutRig rig = new PayoutRig(POLICY)) {
            creditAllMiners(rig);
            rig.journal.failAppend = n -> failure == JournalFailure.APPEND;
            rig.journal.failFlush = n -> failure == JournalFailure.FLUSH;
            for (int i = 0; i < 3; i++) {
                assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
                assertThat(rig.wallet.transactions()).isEmpty();
                assertThat(rig.wallet.spendable()).isEqualTo(10_000_000);
            }
            assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(10_000);
            rig.journal.failAppend = n -> false;
            rig.journal.failFlush = n -> false;
            assertThat(rig.round().state()).isEqualTo(State.IDLE);
            assertThat(rig.wallet.transactions()).hasSize(3);
        }
    }
}
