package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.RESERVE;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.operator.CloseRestoreAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionBatchRecord.Origin;
import io.otedama.spi.RegionBatchRecord.Reward;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work and income from one restore's gap that are credited only after the next restore. */
class EarlierRestoreTest {
    private static final int LOST_HEIGHT = BOUNDARY - 110;
    private static final long REWARD = 10 * COIN;

    /** Each of the two miners' parts of a reward. */
    private static final long PART = 9 * COIN / 2;

    private final RestoreRig rig = new RestoreRig();

    @AfterEach
    void close() {
        rig.close();
    }

    private void mineEquallyAndBackUp() {
        rig.start();
        rig.mine(ALICE, 1);
        rig.mine(BOB, 1);
        rig.backUp();
    }

    /** Loses a block of which only Alice was paid, and pays the rest by a sheet. */
    private Hash256 reconcileLostBlock() {
        mineEquallyAndBackUp();
        Hash256 block = rig.loseBlock(REWARD, Map.of(ALICE, PART));
        rig.approve(rig.sheet());
        rig.pay();
        return block;
    }

    /** Loses a block of which only Alice was paid, and closes that restore with the reward still unassigned. */
    private Hash256 bookLostPayment() {
        mineEquallyAndBackUp();
        Hash256 block = rig.loseBlock(REWARD, Map.of(ALICE, PART));
        rig.payouts().bookSends(List.of()).join();
        rig.start();
        OutcomeRig.awaitThat(() -> rig.payable("pool:unassigned") > 0);
        rig.gate().write(FundsRecord.restoreClosed(rig.now()));
        return block;
    }

    private void restoreAgain() {
        rig.backUp();
        rig.height += 1_000;
        rig.restore();
    }

    private void assertEachReceives(long amount) {
        assertThat(rig.pay().state()).isNotEqualTo(State.HELD);
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsOnly(amount);
        assertThat(rig.surplus()).isZero();
        rig.assertReplays();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRegionalBlockThatAnEarlierSheetHasDividedHoldsPayoutsUntilItIsTakenBack(boolean isApproved) {
        Hash256 block = reconcileLostBlock();
        restoreAgain();
        if (isApproved) {
            rig.approve(rig.sheet());
        }
        rig.assertReplays();

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        rig.start();

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        assertThat(rig.issue("RESTORE_OPEN").remedy()).contains("ledger reconcile");
        assertThat(rig.sheet().notes()).anyMatch(note -> note.contains("earlier restore"));
        rig.approve(rig.sheet());
        assertEachReceives(PART);
    }

    @Test
    void aBlockIsTakenBackOnceThroughFurtherRestoresAndSheets() {
        Hash256 block = reconcileLostBlock();
        restoreAgain();
        rig.approve(rig.sheet());
        restoreAgain();
        rig.approve(rig.sheet());
        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        restoreAgain();
        rig.approve(rig.sheet());

        rig.reward(LOST_HEIGHT + 1, REWARD);
        rig.approve(rig.sheet());

        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsOnly(PART);
    }

    @Test
    void aSheetWithTheSameAmountsAsThePreviousOneIsBookedToo() {
        mineEquallyAndBackUp();
        Hash256 first = rig.loseBlock(REWARD, Map.of());
        rig.wallet.fund(REWARD);
        Hash256 second = rig.reward(LOST_HEIGHT + 1, REWARD);
        rig.approve(rig.sheet());
        rig.pay();
        restoreAgain();
        rig.approve(rig.sheet());

        rig.matureBlock(first, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        rig.approve(rig.sheet());
        rig.matureBlock(second, LOST_HEIGHT + 1, BlockRecord.REMOTE_JOB, REWARD);
        rig.approve(rig.sheet());

        assertEachReceives(2 * PART);
    }

    @Test
    void aBlockThatNoSheetHasDividedRepaysWhatThePoolHadCovered() {
        mineEquallyAndBackUp();
        rig.wallet.fund(REWARD);
        rig.loseBlock(REWARD, Map.of(ALICE, 2 * PART, BOB, 2 * PART));
        rig.approve(rig.sheet());
        restoreAgain();

        rig.matureBlock(hash(1), LOST_HEIGHT + 1, BlockRecord.REMOTE_JOB, REWARD);
        rig.approve(rig.sheet());

        assertEachReceives(2 * PART);
    }

    @Test
    void eachBlockIsTakenBackFromTheRestoreThatHadLostIt() {
        Hash256 first = reconcileLostBlock();
        rig.backUp();
        rig.height += 1_000;
        Hash256 second = rig.loseBlock(REWARD, Map.of(BOB, PART));
        rig.approve(rig.sheet());
        rig.pay();

        rig.mine(ALICE, 1); // A server sends shares with its blocks. The backup's have left the window.
        rig.mine(BOB, 1);
        rig.matureBlock(first, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        rig.matureBlock(second, LOST_HEIGHT + 1_000, BlockRecord.REMOTE_JOB, REWARD);
        rig.wallet.fund(REWARD);
        rig.matureBlock(hash(1), BOUNDARY + 1, BlockRecord.REMOTE_JOB, REWARD);
        rig.approve(rig.sheet());

        assertEachReceives(3 * PART);
    }

    @Test
    void aNamedAccountTransfersNothingOfARepeatedCredit() {
        rig.start();
        rig.register("ann", Payout.to(ALICE));
        rig.mine("ann", 1);
        rig.mine(BOB, 1);
        rig.backUp();
        Hash256 block = rig.loseBlock(REWARD, Map.of("ann", PART));
        rig.approve(rig.sheet());
        restoreAgain();
        rig.approve(rig.sheet());
        rig.pool.pool.accounts().resumeTransfers().join();

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        rig.approve(rig.sheet());
        assertEachReceives(PART);
    }

    @Test
    void aBlockThatTheEarlierSheetKnewIsNotTakenBack() {
        mineEquallyAndBackUp();
        rig.loseBlock(REWARD, Map.of());
        rig.recordBlock(hash(1), BOUNDARY, BlockRecord.REMOTE_JOB, REWARD, BlockRecord.Status.FOUND);
        rig.setConfirmations(hash(1), 1);
        rig.approve(rig.sheet());
        restoreAgain();
        rig.approve(rig.sheet());

        rig.recordBlock(
                hash(1),
                BOUNDARY,
                BlockRecord.REMOTE_JOB,
                REWARD,
                BlockRecord.Status.IN_CHAIN,
                BlockRecord.Status.MATURE);

        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsOnly(2 * PART);
    }

    @Test
    void underPpsTheReserveGetsBackWhatItHadCoveredAndKeepsTheRewardOnce() {
        rig.scheme = "pps:fee=0,reserve=" + 100 * COIN;
        Hash256 block = reconcileLostBlock();
        restoreAgain();
        rig.approve(rig.sheet());
        List<Long> before = List.of(rig.payable(ALICE), rig.payable(RESERVE), rig.payable(FEE));

        bookResentShare(ALICE);
        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);

        assertThat(row(sheet, ALICE).part()).isNegative();
        assertThat(List.of(rig.payable(ALICE), rig.payable(RESERVE), rig.payable(FEE)))
                .isEqualTo(before);
        rig.assertReplays();
    }

    /** Appends the batch while the pool is stopped, because a job between its records would end the backlog. */
    private void bookResentShare(String login) {
        Origin origin = new Origin("eu", 1, rig.now(), rig.now());
        ShareRecord share = new ShareRecord()
                .encode(
                        LittleEndian.bytes(ShareRecord.BYTES),
                        rig.now(),
                        1,
                        rig.pool.miner(login).worker.id(),
                        ShareRecord.remoteFlags(0, false),
                        new byte[Hash256.BYTES],
                        ShareTarget.of(OutcomeRig.SHARE, 1),
                        OutcomeRig.NETWORK_BITS);
        rig.pool.close();
        ShareJournal journal = rig.pool.journal;
        journal.append(RegionBatchRecord.of(rig.now(), origin, 0, LOST_HEIGHT, List.of(new Reward(REWARD, 0))));
        journal.append(share);
        journal.append(RegionBatchRecord.of(rig.now(), origin, 1, 0, List.of()));
        journal.flush();
        rig.start();
    }

    @Test
    void aRewardThatPayoutBookLeftUnassignedIsDividedWithoutWhatWasPaidOfIt() {
        Hash256 block = bookLostPayment();
        restoreAgain();

        assertThat(rig.sheet().notes()).anyMatch(note -> note.contains("payout book"));
        rig.approve(rig.sheet());
        assertEachReceives(PART);

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);
        rig.approve(rig.sheet());
        assertEachReceives(PART);
    }

    @Test
    void aRegionalBlockThatPayoutBookWouldHaveOffsetHoldsPayouts() {
        mineEquallyAndBackUp();
        rig.wallet.fund(REWARD);
        rig.divide(ALICE, PART);
        rig.pay();
        rig.restore();
        rig.payouts().bookSends(List.of()).join();
        rig.gate().write(FundsRecord.restoreClosed(rig.now()));
        restoreAgain();
        rig.approve(rig.sheet());

        rig.matureBlock(hash(1), LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        rig.approve(rig.sheet());
        assertEachReceives(PART);
    }

    @Test
    void anUnmarkedCopyWithAnApprovedSheetMustBeMarkedBeforeItsPaymentsAreBooked() {
        Hash256 block = reconcileLostBlock();
        rig.credit(ALICE, COIN);
        rig.credit(BOB, COIN);
        long copy = rig.pool.journal.durableSequence();
        rig.pool.clock.advance(Duration.ofHours(1));
        rig.pay();
        rig.pool.truncateJournal(copy);
        rig.pool.clock.advance(Duration.ofHours(1));
        rig.start();
        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, REWARD);

        assertThatThrownBy(() -> rig.payouts().bookSends(List.of()).join()).hasMessageContaining("journal/RESTORED");
        restoreAgain();
        rig.approve(rig.sheet());
        assertEachReceives(PART + COIN);
    }

    @Test
    void aManualPaymentAfterTheRestoreIsBookedOnceTheSheetIsApproved() {
        reconcileLostBlock();
        rig.credit(ALICE, COIN);
        restoreAgain();
        Hash256 txid = rig.send(ALICE, COIN, 0);

        rig.approve(rig.sheet(new TransactionEdit(txid.toString(), Kind.LATER, "")));
        rig.payouts().bookSends(List.of()).join();

        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
        assertThat(rig.received(ALICE)).isEqualTo(PART + COIN);
    }

    @Test
    void aLedgerWithAnApprovedSheetRejectsTheDeprecatedProcedure() {
        reconcileLostBlock();
        rig.backUp();
        rig.credit(ALICE, COIN);
        rig.pay();
        rig.restore();

        assertThatThrownBy(() -> rig.payouts().bookSends(List.of()).join()).hasMessageContaining("ledger reconcile");
        assertThatThrownBy(() -> rig.treasury().operatorLedger().preview(new CloseRestoreAction()))
                .hasMessageContaining("ledger reconcile");
    }
}
