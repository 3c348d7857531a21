package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.ledger.Bucket;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainPool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A regional server sends its shares again to a restored pay-per-share pool whose wallet has already paid for them. */
class ResentSharesTest {
    private static final long SHARE = PayoutRig.SUBSIDY;
    private static final int PAID_TIP = 5;
    private static final RegionBatchRecord.Origin ORIGIN = new RegionBatchRecord.Origin("eu", 1, 0, 0);

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private int height = 1;
    private int worker = 1;
    private long paidBefore;

    @BeforeEach
    void backUpAndMineOn() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.hasNodes = false;
        rig.bootWithNewestRules();
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), now(), "pps", "reserve=100000000", 0, 0, ""));
        rig.publish(RegionNoteRecord.of(
                now(), RegionNoteRecord.Kind.ADDRESS, PlainPool.ADDRESS, RegionNoteRecord.Span.NONE));
        rig.login(1);
        rig.job(height);
        rig.backUp();
        while (height <= PAID_TIP) {
            nextBlock();
        }
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void onlyTheLaterShareIsOwed(boolean isPaymentBookedFirst, boolean isConfirmed) throws Exception {
        share(height, 0); // The restore loses this local share, so the payment exceeds what is sent again.
        payThenRestore(isConfirmed);
        if (isPaymentBookedFirst) {
            bookPayments();
        }
        rig.job(height);
        batch(1, PAID_TIP);
        batch(2, height);
        if (!isPaymentBookedFirst) {
            bookPayments();
        }

        assertOwed(SHARE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchThatACrashCutShortIsNotOwedAgain(boolean isPaymentBookedFirst) throws Exception {
        payThenRestore(true);
        if (isPaymentBookedFirst) {
            bookPayments();
        }
        rig.job(height);
        unfinishedBatch(1, PAID_TIP);
        rig.reboot();
        rig.bootWithNewestRules();
        if (!isPaymentBookedFirst) {
            bookPayments();
        }

        assertOwed(0);
    }

    @Test
    void aNodeThatIsBehindDoesNotMakeOldSharesLookNew() throws Exception {
        payThenRestore(true);
        rig.job(PAID_TIP - 2);
        rig.job(height);
        batch(1, PAID_TIP);
        bookPayments();

        assertOwed(0);
    }

    @Test
    void aPaymentThatConfirmsLongAfterTheRestoreLeavesLaterSharesOwed() throws Exception {
        share(height, 0);
        payThenRestore(false);
        rig.job(height);
        rig.round(); // The started pool sees the payment.
        batch(1, PAID_TIP);
        rig.clock.advance(Duration.ofHours(1));
        rig.job(height);
        rig.wallet.mineEmptyBlock();
        nextJob();
        batch(2, height - 1);

        nextBlock();
        bookPayments();

        assertOwed(SHARE);
    }

    @Test
    void anAccountThatTheBackupLacksIsNotPaidAgainIfItsPaymentWasBookedOnItsAddress() throws Exception {
        NamedAccounts accounts = new NamedAccounts(rig);
        worker = 9;
        accounts.payTo("alice", NamedAccounts.to(2));
        rig.publish(WorkerRecord.of(now(), worker, "alice.rig", "alice", true));
        payThenRestore(true);
        assertThat(rig.received(2)).isEqualTo(SHARE);
        rig.job(height);
        rig.runCommand(run -> run.bookSends(List.of(), List.of(new Charge(Charge.OTHERS, Charge.POOL))));
        accounts.payTo("alice", NamedAccounts.to(2));
        rig.publish(WorkerRecord.of(now(), worker, "alice.rig", "alice", true));
        batch(1, PAID_TIP);
        batch(2, height);
        accounts.resume();
        rig.clock.advance(NamedAccounts.DELAY);
        accounts.pay();

        assertThat(rig.received(2)).isEqualTo(2 * SHARE);
    }

    @Test
    void aManualPaymentAboveTheBalanceAdvisesWaitingForTheServers() {
        assertThatThrownBy(() -> rig.recordManualPayment(Sha256d.of(new byte[1]), 1, SHARE))
                .hasMessageContaining("until the regional servers have caught up");
    }

    private void payThenRestore(boolean isConfirmed) throws Exception {
        batch(1, PAID_TIP);
        nextBlock();
        rig.dueRound();
        paidBefore = rig.received(1);
        if (isConfirmed) {
            nextBlock();
        }
        rig.restore();
    }

    private void bookPayments() {
        rig.reboot();
        rig.runCommand(run -> run.bookSends(List.of()));
    }

    private void assertOwed(long amount) throws Exception {
        nextBlock();
        assertThat(paidBefore).isPositive();
        assertThat(rig.balance(1, Bucket.PAYABLE) + rig.received(1)).isEqualTo(paidBefore + amount);
    }

    private void batch(long sequence, int tipHeight) throws Exception {
        unfinishedBatch(sequence, tipHeight);
        rig.publish(RegionBatchRecord.of(now(), ORIGIN, sequence, 0, List.of()));
    }

    private void unfinishedBatch(long sequence, int tipHeight) throws Exception {
        rig.publish(RegionBatchRecord.of(
                now(), ORIGIN, sequence - 1, tipHeight, List.of(new RegionBatchRecord.Reward(SHARE, 0))));
        share(sequence, ShareRecord.remoteFlags(0, false));
    }

    private void share(long job, int flags) throws Exception {
        rig.publish(new ShareRecord()
                .encode(
                        PayoutRig.bytes(),
                        now(),
                        job,
                        worker,
                        flags,
                        new byte[Hash256.BYTES],
                        ShareTarget.of(Difficulty.ONE, 1),
                        PayoutRig.BITS));
    }

    private void nextBlock() throws Exception {
        rig.clock.advance(Duration.ofMinutes(10));
        rig.wallet.mine(1);
        nextJob();
    }

    private void nextJob() throws Exception {
        rig.wallet.blocks.put(height, Sha256d.of(new byte[] {(byte) (height + 1)}));
        rig.job(++height);
    }

    private long now() {
        return rig.clock.epochMillis();
    }
}
