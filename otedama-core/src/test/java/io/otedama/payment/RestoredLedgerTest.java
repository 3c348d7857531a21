package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.UnpaidCredits;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ShareRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recording a payment that the backup lacks deducts what the backup owed, and nothing that was earned after the
 * restore.
 */
@Timeout(60)
class RestoredLedgerTest {
    /** The earnings of one share; each share has the network's difficulty. */
    private static final long SHARE = PayoutRig.SUBSIDY;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private int height = 1;
    private byte shares;

    @BeforeEach
    void startPayPerShare() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
        setReserve(100_000_000);
        rig.login(1);
        rig.job(height);
    }

    private void setReserve(long deposit) throws Exception {
        rig.publish(new ConfigRecord()
                .encodeKeeping(PayoutRig.bytes(), rig.clock.epochMillis(), "pps", "reserve=" + deposit, 0, 0, ""));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void share() throws Exception {
        byte[] hash = new byte[Hash256.BYTES];
        hash[0] = ++shares;
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        rig.publish(new ShareRecord()
                .encode(PayoutRig.bytes(), rig.clock.epochMillis(), height, 1, 0, hash, target, PayoutRig.BITS));
    }

    /** Moves to a new tip, at which the scheme credits the shares so far. */
    private void nextBlock() throws Exception {
        rig.clock.advance(Duration.ofMinutes(10));
        rig.wallet.mine(1);
        rig.job(++height);
    }

    /** Backs up, pays two shares of which the backup has one, and restores. */
    private void forgetAPayment(boolean isConfirmed) throws Exception {
        share(); // This share is not yet credited in the backup.
        long backup = rig.journal.durableSequence();
        share();
        nextBlock();
        rig.dueRound();
        assertThat(rig.received(1)).isEqualTo(2 * SHARE);
        if (isConfirmed) {
            nextBlock();
        }
        rig.clock.advance(Duration.ofMinutes(1));
        rig.restoreCopy(backup);
    }

    private void recordSendsAfterRestart() {
        rig.reboot();
        assertThat(rig.runCommand(run -> run.bookSends(List.of())).state()).isEqualTo(State.IDLE);
    }

    @Test
    void theReserveIsLowIfSharesThatTheBackupLacksHaveSpentIt() throws Exception {
        setReserve(2 * SHARE + 1);
        forgetAPayment(true);
        rig.bootWithNewestRules();
        nextBlock();
        nextBlock();
        assertThat(rig.pipeline.refusals().reserve().status()).isEqualTo(ComponentHealth.Status.UP);

        recordSendsAfterRestart();
        nextBlock();
        assertThat(rig.pipeline.refusals().reserve().status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        assertThat(rig.pipeline.refusals().reserve().detail()).contains("pool:fee");

        setReserve(4 * SHARE);
        assertThat(rig.pipeline.refusals().reserve().status()).isEqualTo(ComponentHealth.Status.UP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sharesAfterTheRestoreStayOwed(boolean isConfirmed) throws Exception {
        forgetAPayment(isConfirmed);
        rig.bootWithNewestRules();
        rig.job(height);
        rig.round(); // The started pool sees the payment.
        share();
        if (isConfirmed) {
            nextBlock();
        } else {
            rig.job(++height); // The new block does not contain the payment.
        }
        recordSendsAfterRestart();
        rig.dueRound();
        assertThat(rig.received(1)).isEqualTo(3 * SHARE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdditionalCorrectionAfterTheRestoreStaysOwed(boolean beforeTheStart) throws Exception {
        forgetAPayment(true);
        if (beforeTheStart) {
            rig.restoreBackup(rig.journal.durableSequence());
            rig.creditAdditionally(1, 30_000);
        }
        rig.bootWithNewestRules();
        rig.job(height);
        if (!beforeTheStart) {
            rig.creditAdditionally(1, 30_000);
        }
        recordSendsAfterRestart();
        rig.dueRound();
        assertThat(rig.received(1)).isEqualTo(2 * SHARE + 30_000);
    }

    @Test
    void sharesAfterTheRestoreStayOwedInAPrunedJournal() throws Exception {
        rig.pruneJournal();
        rig.job(height);
        sharesAfterTheRestoreStayOwed(true);
    }

    @Test
    void aLaterBlockThatWasReversedDoesNotKeepOldDebtsOwed() throws Exception {
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), rig.clock.epochMillis(), "prop", "", 0, 0, ""));
        rig.credit(1, SHARE);
        long backup = rig.journal.durableSequence();
        rig.dueRound();
        nextBlock();
        rig.restoreCopy(backup);
        rig.job(++height);
        share();
        Hash256 block = Sha256d.of(new byte[] {42});
        for (Status status : List.of(Status.FOUND, Status.MATURE, Status.LOST)) {
            rig.publish(new BlockRecord()
                    .encode(PayoutRig.bytes(), rig.clock.epochMillis(), status, height, block, height, 1, 1, SHARE, 0));
        }
        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(2 * SHARE);
        rig.publish(ReversalRecord.of(
                rig.clock.epochMillis(),
                block,
                UnpaidCredits.of(new OfflineReplay(rig.journal, null), block, Network.BITCOIN_REGTEST)
                        .credits(),
                "lost"));

        recordSendsAfterRestart();
        rig.dueRound();

        assertThat(rig.received(1)).isEqualTo(SHARE);
    }

    @Test
    void sharesThatTheBackupHasNotCreditedYetAreNotPaidAgain() throws Exception {
        forgetAPayment(true);
        assertThatThrownBy(() -> rig.runCommand(run -> run.bookSends(List.of())))
                .hasMessageContaining("not credited");
        rig.job(height);
        recordSendsAfterRestart();
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
    }

    /** By the wallet's clock, the payment is older than everything in the journal. */
    @Test
    void laggingWalletClockDoesNotMakeOldBalancesLookNewlyEarned() throws Exception {
        rig.wallet.now = () -> 1_000;
        forgetAPayment(true);
        rig.job(height);
        recordSendsAfterRestart();
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
    }
}
