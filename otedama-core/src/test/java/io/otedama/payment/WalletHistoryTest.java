package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Past wallet transactions that do not concern the pool do not hold payouts. */
@Timeout(60)
class WalletHistoryTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    /** Another pool has paid from this wallet for years. */
    @Test
    void slowHistoryScanDoesNotHoldPayoutsForever() throws Exception {
        for (int i = 0; i < 20; i++) {
            rig.sendExternally(100 + i, 1_000);
        }
        rig.wallet.mine(10);
        rig.clock.advance(Duration.ofHours(1));
        rig.wallet.onRead = () -> rig.clock.advance(Duration.ofSeconds(1));
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.round();
        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void sendsFromBeforePoolsFirstStartAreIgnored() throws Exception {
        rig.sendExternally(1, 1_000_000);
        rig.clock.advance(Duration.ofMinutes(1));
        rig.credit(1, 50_000);
        rig.wallet.pay(
                List.of(new TxOutPoint(Hash256.ZERO, 99)), List.of(new PaymentOutput(new byte[] {0x52}, 5_000_000)));
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(1_050_000);
    }

    /** The pool had the same miners and kept every reward, and its operator occasionally paid them manually. */
    @Test
    void sendsFromBeforePayoutsWereEnabledAreIgnored() throws Exception {
        String miner = FakeAddresses.of(1);
        rig.publish(new WorkerRecord().encode(PayoutRig.bytes(), rig.clock.epochMillis(), 1, miner, miner));
        rig.clock.advance(Duration.ofDays(100));
        rig.sendExternally(1, 7_000);
        rig.clock.advance(Duration.ofDays(1));
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), rig.clock.epochMillis(), "prop", "", 0, 0, ""));
        rig.credit(1, 50_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(57_000);
    }

    @Test
    void finishedPaymentsAreFoundInJournal() throws Exception {
        for (int i = 0; i < 5; i++) {
            rig.credit(1, 50_000);
            rig.clock.advance(Duration.ofMinutes(20));
            rig.dueRound();
            rig.wallet.mine(3);
            rig.round();
            rig.reboot();
        }
        assertThat(rig.wallet.transactions()).hasSize(5);
        rig.assertSettled(1);
    }

    @Test
    void sendsOlderThanPrunedJournalDoNotHoldPayouts() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.wallet.mine(3);
        rig.round();
        rig.clock.advance(Duration.ofDays(100));
        rig.credit(2, 60_000);
        rig.journal.first = rig.journal.durableSequence(); // The payment is now older than the journal.
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        rig.sendExternally(2, 1_000);
        rig.credit(2, 60_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
    }

    /** A rescanned wallet does not know when it sent a transaction, only when it was mined. */
    @Test
    void rescannedWalletDoesNotHoldPayouts() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.clock.advance(Duration.ofDays(2));
        rig.credit(1, 70_000);
        rig.dueRound();
        rig.wallet.mine(3);
        rig.wallet.rescan();
        rig.reboot();
        rig.round();
        rig.credit(1, 90_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        rig.wallet.mine(3);
        rig.round();
        rig.assertSettled(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "restarted", "pruned"})
    void withdrawalStaysIgnoredWhenItsAddressLaterLogsInAsMiner(String pool) throws Exception {
        rig.bootWithNewestRules();
        rig.wallet.reportsHeights = true;
        rig.credit(1, 50_000);
        rig.sendExternally(9, 7_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        rig.login(9);
        if (pool.equals("restarted")) {
            rig.reboot();
        } else if (pool.equals("pruned")) {
            rig.pruneJournal();
        }
        rig.credit(1, 60_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(1)).isEqualTo(110_000);

        rig.sendExternally(9, 7_000);
        assertThat(rig.dueRound().state()).as("now it is a miner's address").isEqualTo(State.HELD);
    }

    @Test
    void withdrawalOlderThanAccountIsIgnoredEvenWithoutInterveningRun() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.credit(1, 50_000);
        rig.job(1);
        rig.sendExternally(9, 7_000);
        rig.login(9); // The miner logs in as soon as the withdrawal is public.
        rig.wallet.mine(1);
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);

        rig.sendExternally(9, 7_000);
        rig.wallet.mine(1);
        assertThat(rig.dueRound().state()).as("this one is younger").isEqualTo(State.HELD);
    }

    @Test
    void aManualPaymentOfASharedRewardHoldsPayoutsAlthoughItsMinerLogsInLater() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
        rig.credit(1, 50_000);
        rig.job(1);
        Hash256 block = Hash256.ofDisplay("ab".repeat(32));
        long now = rig.clock.epochMillis();
        rig.publish(FundsRecord.rewardRecovered(now, block, 0, 70_000));
        rig.publish(FundsRecord.sharedByList(now, block, 0, Map.of(FakeAddresses.of(9), 70_000L), "test"));
        rig.wallet.fund(140_000);
        rig.sendExternally(9, 70_000);
        rig.wallet.mine(1);
        rig.job(2);
        rig.login(9);

        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        assertThat(rig.received(9)).isEqualTo(70_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFeeBumpThatABackupLacksDoesNotHideAnEarlierLostPayment(boolean isMarkedAsRestored) throws Exception {
        rig.bootWithNewestRules();
        rig.credit(1, 50_000);
        rig.dueRound();
        Hash256 pending = rig.wallet.transactions().get(0).txid();
        rig.credit(2, 60_000);
        long backup = rig.journal.durableSequence();
        rig.dueRound();
        rig.wallet.bumpFee(pending, 1_000);
        rig.wallet.mine(3);
        if (isMarkedAsRestored) {
            rig.restoreBackup(backup);
        } else {
            rig.restoreCopy(backup);
        }

        PayoutStatus status = rig.dueRound();

        assertThat(rig.received(2)).isEqualTo(60_000);
        assertThat(status.state()).isEqualTo(State.HELD);
    }

    @Test
    void aFeeBumpDoesNotReadTheWholeHistory() throws Exception {
        for (int i = 0; i < 50; i++) {
            rig.sendExternally(100 + i, 1_000);
        }
        rig.wallet.mine(10);
        rig.credit(1, 50_000);
        rig.dueRound();
        AtomicInteger read = new AtomicInteger();
        rig.wallet.onRead = read::incrementAndGet;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        assertThat(rig.<Integer>query(accounting ->
                        accounting.payments().open().get(0).transactions().size()))
                .isEqualTo(2);
        assertThat(read).hasValueLessThan(10);
    }
}
