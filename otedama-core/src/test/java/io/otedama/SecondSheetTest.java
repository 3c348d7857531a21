package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.CAROL;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Edits;
import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionBatchRecord.Origin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Income and payments from a restore's gap that appear after its first sheet was approved. */
class SecondSheetTest {
    private static final int LOST_HEIGHT = BOUNDARY - 110;

    private final RestoreRig rig = new RestoreRig();

    @BeforeEach
    void mineEqually() {
        rig.start();
        rig.mine(ALICE, 1);
        rig.mine(BOB, 1);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void bookBatchUntil(long untilMillis) {
        rig.gate().write(RegionBatchRecord.of(rig.now(), new Origin("eu", 1, untilMillis, rig.now()), 1, 0, List.of()));
    }

    @Test
    void theFirstSheetWaitsForAKnownRegionalServer() {
        bookBatchUntil(rig.now());
        rig.backUp();
        Hash256 block = rig.loseBlock(10 * COIN, Map.of(ALICE, 9 * COIN / 2));
        assertThat(rig.sheet().waitsFor()).singleElement().asString().contains("eu");
        assertThat(rig.sheet().operations()).containsExactly("REGIONS_ACCEPT_LOSS");

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, 10 * COIN);
        rig.matureBlock(hash(1), BOUNDARY + 1, BlockRecord.REMOTE_JOB, 20 * COIN);
        bookBatchUntil(rig.now());
        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);

        assertThat(sheet.income()).isEmpty();
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(9 * COIN, 27 * COIN / 2);
    }

    @Test
    void aRegionalBlockWhoseRewardWasDividedHoldsPayoutsUntilItsCreditsAreTakenBack() {
        rig.backUp();
        Hash256 block = rig.loseBlock(10 * COIN, Map.of(ALICE, 9 * COIN / 2));
        Edits first = rig.edits(new AccountEdit(BOB, 1, null));
        rig.approve(rig.sheet());
        rig.pay();

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, 10 * COIN);
        rig.start();

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        assertThat(rig.issue("RESTORE_OPEN").remedy()).contains("ledger reconcile");
        assertThatThrownBy(() -> rig.treasury().reconciliation(first)).hasMessageContaining("the open one is");
        Reconciliation second = rig.sheet();
        assertThat(second.number()).isEqualTo(2);
        assertThat(row(second, FEE).part()).isEqualTo(9 * COIN);
        rig.approve(second);

        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsOnly(9 * COIN / 2);
        assertThat(rig.issue("RESTORE_OPEN")).isNull();
        assertThat(rig.surplus()).isZero();
        rig.assertReplays();
    }

    @Test
    void aManualPaymentDuringTheHoldPaysLaterEarningsBeforeTheRepeatedCredit() {
        rig.backUp();
        Hash256 block = rig.loseBlock(10 * COIN, Map.of(ALICE, 9 * COIN / 2));
        rig.approve(rig.sheet());
        rig.pay();
        rig.credit(ALICE, 2 * COIN);
        rig.credit(BOB, 2 * COIN);
        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, 10 * COIN);

        rig.send(ALICE, 2 * COIN, 0);
        rig.send(BOB, 3 * COIN, 0);
        rig.payouts().bookSends(List.of()).join();
        rig.credit(BOB, COIN);
        rig.approve(rig.sheet());

        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(0L, COIN);
        rig.assertReplays();
    }

    @Test
    void aLateRewardFirstRepaysWhatThePoolHadCovered() {
        rig.backUp();
        rig.wallet.fund(10 * COIN);
        rig.divide(ALICE, 6 * COIN);
        rig.pay();
        rig.restore();
        rig.approve(rig.sheet());

        rig.reward(LOST_HEIGHT, 10 * COIN);
        rig.start();
        OutcomeRig.awaitThat(() -> rig.issue("RESTORE_OPEN") != null);
        assertThatThrownBy(() ->
                        rig.treasury().share(RewardSharing.byList(hash(LOST_HEIGHT), Map.of(ALICE, COIN), "lost")))
                .hasMessageContaining("ledger reconcile");
        Reconciliation second = rig.sheet();
        rig.approve(second);
        long fees = rig.treasury().finances().join().fees();
        rig.pay();

        assertThat(row(second, FEE).part()).isEqualTo(7 * COIN);
        assertThat(row(second, FEE).balance()).isEqualTo(fees);
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsExactly(6 * COIN, 3 * COIN);
        assertThat(rig.surplus()).isZero();
    }

    @Test
    void aSheetThatOverdrawsThePoolsFeeSaysSo() {
        rig.backUp();
        rig.wallet.fund(10 * COIN);
        rig.divide(ALICE, 6 * COIN);
        rig.pay();
        rig.restore();

        Reconciliation first = rig.sheet();
        assertThat(row(first, FEE).balance()).isNegative();
        assertThat(first.notes()).anyMatch(note -> note.contains("overdraws " + FEE));
        rig.approve(first);

        rig.reward(LOST_HEIGHT, 10 * COIN);
        assertThat(rig.sheet().notes()).noneMatch(note -> note.contains("overdraws"));
    }

    @Test
    void aLatePaymentTakesTheOldBalanceButNoLaterEarnings() {
        rig.credit(ALICE, COIN);
        rig.backUp();
        rig.pool.close();
        rig.wallet.reportsHeights = true;
        rig.wallet.mine(BOUNDARY);
        Hash256 late = rig.send(ALICE, 3 * COIN, 0);
        rig.height += 10;
        rig.wallet.forgotten.add(late);
        rig.restore();
        rig.approve(rig.sheet());
        rig.payouts().refresh().join();
        rig.matureBlock(hash(1), rig.height + 1, 1, 10 * COIN);

        rig.wallet.forgotten.clear();
        assertThat(rig.pay().reason()).contains("ledger reconcile");
        assertThatThrownBy(() -> rig.payouts().bookSends(List.of()).join()).hasMessageContaining("ledger reconcile");
        Reconciliation second = rig.sheet();
        rig.approve(second);

        assertThat(row(second, FEE).part()).isEqualTo(-2 * COIN);
        assertThat(rig.payable(ALICE)).isEqualTo(9 * COIN / 2);
    }

    /** Approves a sheet while the pool's clock is ahead, and leaves a payment of later earnings pending. */
    private void payAfterRestoreWithClockAhead(int walletHeight) {
        rig.wallet.reportsHeights = true;
        rig.backUp();
        rig.pool.close();
        rig.pool.clock.advance(Duration.ofDays(3));
        rig.wallet.now = () -> rig.now() - Duration.ofDays(3).toMillis();
        rig.restore();
        rig.approve(rig.sheet());
        rig.wallet.mine(walletHeight);
        rig.setConfirmations(hash(1), 150);
        rig.matureBlock(hash(1), rig.height + 1, 1, 10 * COIN);
        rig.wallet.fund(10 * COIN);
        rig.payouts().runNow().join();
    }

    private Hash256 replacePendingPayment() {
        var pending = rig.wallet.transactions().get(0);
        rig.wallet.reorgOut(pending.txid(), false);
        return rig.send(pending.inputs(), ALICE, COIN);
    }

    @Test
    void aNewPaymentsReplacementNeedsNoSheetAlthoughTheClockWasAheadAtTheRestore() {
        payAfterRestoreWithClockAhead(BOUNDARY + 150);
        Hash256 replacement = replacePendingPayment();
        rig.start();

        assertThatThrownBy(() -> rig.payouts().cancel(1).join()).hasMessageContaining("payout book " + replacement);
        rig.payouts().bookSends(List.of(replacement)).join();

        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(7 * COIN / 2, 9 * COIN / 2);
        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        rig.assertReplays();
    }

    @Test
    void aConflictThatConfirmedBeforeTheRestoreNeedsASheet() {
        rig.height = BOUNDARY + 50;
        payAfterRestoreWithClockAhead(BOUNDARY + 20);
        Hash256 conflict = replacePendingPayment();

        assertThatThrownBy(() -> rig.payouts().bookSends(List.of(conflict)).join())
                .hasMessageContaining("ledger reconcile");
    }

    @Test
    void editedPartsAreTakenBackAsTheyWereApprovedOnceTheOperatorConfirmsThat() {
        rig.backUp();
        Hash256 block = rig.loseBlock(10 * COIN, Map.of());
        rig.approve(rig.sheet(new AccountEdit(ALICE, 0, 2 * COIN), new AccountEdit(BOB, 0, 7 * COIN)));

        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, 10 * COIN);

        assertThat(rig.sheet().problems()).singleElement().asString().contains("earlier sheet", FEE);
        rig.approve(rig.sheet(new AccountEdit(FEE, 0, row(rig.sheet(), FEE).proposed())));
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsOnly(9 * COIN / 2);
    }

    @Test
    void aLateRewardLeavesEditedPartsAlone() {
        rig.backUp();
        rig.loseBlock(10 * COIN, Map.of());
        rig.approve(rig.sheet(new AccountEdit(ALICE, 0, 2 * COIN), new AccountEdit(BOB, 0, 7 * COIN)));

        rig.wallet.fund(10 * COIN);
        rig.reward(LOST_HEIGHT + 1, 10 * COIN);
        rig.approve(rig.sheet());

        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(13 * COIN / 2, 23 * COIN / 2);
    }

    /** After an earlier approval, the block's credits would pass for late work that replaces the edit. */
    @Test
    void editedPartsWaitForTheBackupsBlocksAndNeedNoSecondSheet() {
        Hash256 block = hash(1);
        rig.recordBlock(block, BOUNDARY - 20, 1, 10 * COIN, BlockRecord.Status.FOUND, BlockRecord.Status.IN_CHAIN);
        rig.setConfirmations(block, 5);
        rig.backUp();
        rig.loseBlock(10 * COIN, Map.of());
        Object[] parts = {new AccountEdit(ALICE, 0, 2 * COIN), new AccountEdit(BOB, 0, 7 * COIN)};

        assertThat(rig.sheet().waitsFor()).isEmpty();
        assertThat(rig.sheet(new AccountEdit(ALICE, 0, 9 * COIN / 2), new AccountEdit(FEE, 0, COIN))
                        .waitsFor())
                .as("the proposed parts")
                .isEmpty();
        assertThat(rig.sheet(parts).waitsFor()).singleElement().asString().contains("yet to mature");
        assertThat(rig.sheet(new AccountEdit(ALICE, -COIN, null)).waitsFor()).hasSize(1);

        rig.recordBlock(block, BOUNDARY - 20, 1, 10 * COIN, BlockRecord.Status.MATURE);
        rig.approve(rig.sheet(parts));

        assertThat(rig.treasury().reconciliation(Reconciliation.Edits.NONE)).isEmpty();
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(13 * COIN / 2, 23 * COIN / 2);
    }

    @Test
    void anotherRestoreKeepsAnOpenSecondSheet() {
        rig.backUp();
        Hash256 block = rig.loseBlock(10 * COIN, Map.of(ALICE, 9 * COIN / 2));
        rig.approve(rig.sheet());
        rig.pay();
        rig.matureBlock(block, LOST_HEIGHT, BlockRecord.REMOTE_JOB, 10 * COIN);
        rig.backUp();

        rig.restore();

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        rig.approve(rig.sheet());
        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsOnly(9 * COIN / 2);
        rig.assertReplays();
    }

    @Test
    void anInheritedSheetDividesItsIncomeByTheSharesOfItsOwnBackup() {
        rig.backUp();
        rig.loseBlock(10 * COIN, Map.of());
        rig.approve(rig.sheet());
        rig.mine(CAROL, 2);
        rig.reward(LOST_HEIGHT + 1, 10 * COIN);
        rig.start();
        OutcomeRig.awaitThat(() -> rig.issue("RESTORE_OPEN") != null);
        rig.backUp();
        rig.height += 1_000;
        rig.loseBlock(40 * COIN, Map.of());
        rig.assertReplays();

        rig.approve(rig.sheet());

        // Carol has earned half of the last reward, and nothing of the first two.
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB), rig.payable(CAROL)))
                .containsOnly(18 * COIN);
        assertThat(rig.payable("pool:unassigned")).isZero();
    }

    @Test
    void aRestoreBeforeTheApprovalKeepsTheLostIncomeOfTheFirst() {
        rig.backUp();
        rig.loseBlock(10 * COIN, Map.of());
        OutcomeRig.awaitThat(() -> rig.payable("pool:unassigned") > 0);
        rig.backUp();
        rig.restore();

        rig.approve(rig.sheet());

        assertThat(rig.payable("pool:unassigned")).isZero();
    }

    @Test
    void aRestoreBeforeTheApprovalKeepsAPaymentThatIsOlderThanEveryDebtOfTheBackup() {
        rig.wallet.reportsHeights = true; // Its heights are below those of the pool's jobs.
        rig.backUp();
        rig.pool.close();
        rig.send(ALICE, COIN, 0);
        rig.restore();
        assertThat(rig.sheet().transactions()).hasSize(1);
        rig.backUp();

        rig.restore();

        assertThat(rig.sheet().transactions()).hasSize(1);
    }

    @Test
    void laterRegionalWorkOpensNoSheet() {
        rig.backUp();
        rig.loseBlock(10 * COIN, Map.of(ALICE, 6 * COIN));
        rig.approve(rig.sheet());

        rig.matureBlock(hash(1), BOUNDARY + 1, BlockRecord.REMOTE_JOB, 10 * COIN);
        rig.matureBlock(hash(2), BOUNDARY, 1, 10 * COIN); // The pool's own, on a branch that replaced the tip.

        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
    }
}
