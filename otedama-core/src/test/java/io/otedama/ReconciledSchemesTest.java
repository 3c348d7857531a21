package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reconciliation.ManualPayment;
import io.otedama.account.Account;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.accounting.LedgerReplay;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.ledger.StateReader;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payout.PayoutSchemes;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSigner.Reward;
import io.otedama.testkit.FakeSigner;
import io.otedama.testkit.SmppsScheme;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an old copy pays before and after its sheet is approved. Alice mines before the backup, and Bob after the restore. */
class ReconciledSchemesTest {
    private static final long REWARD = 10 * COIN;
    private static final int MATURE = 200;

    private final RestoreRig rig = new RestoreRig();

    @AfterEach
    void close() {
        rig.close();
    }

    private void backUp(String scheme) {
        rig.scheme = scheme;
        rig.start();
        rig.mine(ALICE, 2);
        rig.backUp();
    }

    private void loseAlicesBlock(String scheme) {
        backUp(scheme);
        rig.loseBlock(REWARD, Map.of(ALICE, 9 * COIN));
        rig.mine(BOB, 2);
    }

    /** The lost block has this many confirmations, and so the sheet waits. */
    private Hash256 loseImmatureBlock(String scheme, int confirmations) {
        backUp(scheme);
        Hash256 block = rig.reward(BOUNDARY + 1 - confirmations, REWARD);
        rig.setConfirmations(block, confirmations);
        rig.restore();
        assertThat(rig.sheet().waitsFor()).isNotEmpty();
        rig.mine(BOB, 2);
        return block;
    }

    /** Restores a round of which the wallet does not show yet that a block has ended it, and finds the next block. */
    private void payTheBackupsRound(Status status) {
        rig.restore();
        rig.mine(BOB, 2);
        rig.recordBlock(hash(1), BOUNDARY + 1, 1, REWARD, Status.FOUND, status);
    }

    private void assertPayable(long alice, long bob) {
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(alice, bob);
        rig.assertReplays();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop:", "pplns:window=1,underfull=scale,", "pplns:window=1,", "tides:window=1,direct=no,"})
    void sharesThatALostBlockHasPaidAreNotPaidAgain(String scheme) {
        loseAlicesBlock(scheme + "fee=10%");
        rig.approve(rig.sheet());

        rig.matureBlock(hash(1), BOUNDARY + 1, 1, REWARD);

        assertPayable(0, 9 * COIN);
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_CHAIN", "MATURE"})
    void aRoundThatEndsBeforeTheApprovalIsDividedAgain(Status atApproval) {
        FakeSigner signer = new FakeSigner();
        rig.wallet.signer = signer;
        backUp("prop:fee=10%");
        payTheBackupsRound(atApproval);
        rig.mine(ALICE, 1);
        rig.recordBlock(hash(2), BOUNDARY + 2, 1, REWARD, Status.FOUND, Status.IN_CHAIN);
        Reward first = signer.list(hash(11).toString(), REWARD, hash(1));
        Reward second = signer.list(hash(12).toString(), REWARD, hash(2));
        rig.payouts().refresh().join();
        assertThat(signer.division(second)).isEqualTo(Map.of(ALICE, 9 * COIN));
        rig.reward(BOUNDARY - 110, REWARD);
        rig.assertReplays();

        rig.approve(rig.sheet());
        rig.payouts().refresh().join();
        rig.recordBlock(hash(1), BOUNDARY + 1, 1, REWARD, Status.MATURE);

        assertThat(signer.division(first)).isEqualTo(Map.of(BOB, 9 * COIN));
        assertPayable(9 * COIN, 9 * COIN);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {"prop: 6", "pplns:window=1,underfull=scale, 1", "tides:window=1,direct=no, 1"})
    void theSchemeIsUpdatedWhileTheSheetWaitsForTheLostReward(String scheme, int confirmations) {
        Hash256 lost = loseImmatureBlock(scheme + "fee=10%", confirmations);

        rig.matureBlock(hash(1), BOUNDARY + 1, 1, REWARD);
        assertPayable(0, 9 * COIN);

        rig.setConfirmations(lost, MATURE);
        rig.approve(rig.sheet());
        assertPayable(9 * COIN, 9 * COIN);
    }

    /** Bob mines on a copy that does not know yet of Alice's lost block. */
    private Hash256 mineAfterAnUnreportedBlock(String scheme, boolean isMarked) {
        backUp(scheme + "fee=10%");
        Hash256 lost = rig.reward(++rig.height, REWARD);
        rig.setConfirmations(lost, 1);
        rig.putBackCopy(isMarked);
        rig.start();
        rig.mine(BOB, 6);
        return lost;
    }

    private void markAndApprove(Hash256 lost) {
        rig.height += MATURE;
        rig.mark();
        rig.setConfirmations(lost, MATURE);
        Reconciliation sheet = rig.sheet();
        assertThat(Duration.ofMillis(sheet.toMillis() - sheet.fromMillis()))
                .isGreaterThanOrEqualTo(Duration.ofHours(3));
        rig.assertReplays();
        rig.approve(sheet);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "prop: false",
                "prop: true",
                "pplns:window=1,underfull=scale, false",
                "pplns:window=1,underfull=scale, true",
                "tides:window=1,direct=no, false"
            })
    void sharesAfterTheLastLostBlockSurviveALateMarkingOrASecondRestore(String scheme, boolean wasMarked) {
        Hash256 lost = mineAfterAnUnreportedBlock(scheme, wasMarked);
        rig.start();
        markAndApprove(lost);
        assertPayable(9 * COIN, 0);

        rig.mine(RestoreRig.CAROL, 3);
        rig.matureBlock(hash(1), rig.height + 1, 1, REWARD);

        assertPayable(9 * COIN, 6 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"IN_CHAIN, false", "MATURE, false", "IN_CHAIN, true", "MATURE, true"})
    void aRoundThatEndsBeforeALateMarkingOrASecondRestoreIsDividedAgain(Status atMarking, boolean wasMarked) {
        Hash256 lost = mineAfterAnUnreportedBlock("prop:", wasMarked);
        int height = ++rig.height;
        rig.setConfirmations(hash(1), atMarking == Status.MATURE ? MATURE : 1);
        rig.recordBlock(hash(1), height, 1, REWARD, Status.FOUND, atMarking);
        rig.mine(BOB, 1);

        markAndApprove(lost);
        rig.recordBlock(hash(1), height, 1, REWARD, Status.MATURE);
        assertPayable(9 * COIN, 9 * COIN);

        rig.mine(RestoreRig.CAROL, 2);
        rig.matureBlock(hash(2), rig.height + 1, 1, REWARD);
        assertPayable(9 * COIN, 12 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, true, true", "true, false, true", "false, true, false"})
    void withoutAWalletTheChainShowsWhetherTheRoundHasEnded(boolean isOwnBlock, boolean isMarked, boolean marksLater) {
        rig.hasWallet = false;
        rig.tip = hash(BOUNDARY);
        backUp("prop:fee=10%");
        Hash256 block = rig.extendChain(isOwnBlock ? RestoreRig.POOL : RestoreRig.CAROL, REWARD);
        rig.putBackCopy(isMarked);
        rig.start();
        rig.mine(BOB, 4);
        if (marksLater) {
            rig.mark();
        }

        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);
        rig.matureBlock(hash(1), rig.height + 1, 1, REWARD);

        assertPayable(isOwnBlock ? 0 : 3 * COIN, isOwnBlock ? 9 * COIN : 6 * COIN);
        assertThat(sheet.notes())
                .filteredOn(note -> note.contains(block.toString()))
                .hasSize(isOwnBlock ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRewardThatWasBookedAsADepositIsNotDividedAgainUnasked(boolean isBalanceUnknown) {
        recoverDepositedReward();
        rig.wallet.isBalanceUnknown = isBalanceUnknown;

        assertThat(rig.sheet().problems()).singleElement().asString().contains("booked it as a deposit");
    }

    @Test
    void theQuestionAboutADepositStaysUntilThePartsAddUp() {
        recoverDepositedReward();
        var allToPool = new Reconciliation.AccountEdit(FEE, 0, REWARD);

        assertThat(rig.sheet(allToPool).problems())
                .anySatisfy(problem -> assertThat(problem)
                        .contains("set the other parts to 0", "ledger withdraw --amount " + REWARD, "outflow-0"));

        rig.approve(rig.sheet(allToPool, new Reconciliation.AccountEdit(ALICE, 0, 0L)));
        rig.treasury().withdraw(new Withdrawal(FEE, REWARD, "booked-twice", "outflow-0"));
        assertThat(rig.payable(ALICE)).isEqualTo(9 * COIN);
        assertThat(rig.surplus()).isZero();
    }

    private void recoverDepositedReward() {
        rig.hasWallet = false;
        rig.tip = hash(BOUNDARY);
        backUp("prop:fee=10%");
        long boot = rig.gate().ask(Accounting::bootNumber);
        Hash256 block = rig.extendChain(RestoreRig.POOL, REWARD);
        rig.restore();
        rig.treasury().deposit(new Deposit(RestoreRig.FEE, REWARD, "lost-blocks"));
        rig.approve(rig.sheet(new Reconciliation.AccountEdit(ALICE, 9 * COIN, null)));
        rig.wallet.fund(REWARD);
        rig.wallet.listReward(
                new WalletReceipt(block, RestoreRig.POOL, REWARD, block, rig.height, rig.now(), true, 500),
                ByteBuffer.allocate(30).put(new byte[] {1, 9, 20}).putLong(boot).array());

        rig.hasWallet = true;
        rig.start();
        rig.coin().accounting().fundsAudit().request().join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutAWalletOnlyAFinalBlockEndsTheRound(boolean isOrphaned) {
        rig.hasWallet = false;
        rig.tip = hash(BOUNDARY);
        backUp("prop:fee=10%");
        Hash256 block = rig.extendChain(RestoreRig.POOL, REWARD);
        rig.setConfirmations(block, 5);
        rig.restore();
        rig.mine(BOB, 4);
        assertThat(rig.sheet().waitsFor()).singleElement().asString().contains(block.toString(), "6 confirmations");

        rig.pool.node.setPosition(block, isOrphaned ? BlockPosition.STALE : BlockPosition.inChain(6));
        rig.approve(rig.sheet());
        rig.matureBlock(hash(1), rig.height + 1, 1, REWARD);

        assertPayable(isOrphaned ? 3 * COIN : 0, isOrphaned ? 6 * COIN : 9 * COIN);
    }

    @Test
    void aCommandPaysFromAnOldCopyOnlyAfterTheApproval() {
        rig.start();
        rig.credit(ALICE, 3 * COIN);
        rig.wallet.fund(COIN);
        rig.backUp();
        rig.putBackCopy(true);

        for (int command = 0; command < 2; command++) {
            assertThat(payOffline()).contains("Start the pool", "ledger reconcile");
        }
        assertThat(rig.wallet.transactions()).isEmpty();

        rig.start();
        rig.approve(rig.sheet());
        rig.close();
        payOffline();
        assertThat(rig.wallet.transactions()).hasSize(1);
    }

    private String payOffline() {
        try (OfflinePayouts payouts =
                OfflinePayouts.open(rig.pool.journal, null, chain -> rig.wallet, rig.policy, sequence -> {})) {
            return payouts.run().runNow().join().reason();
        }
    }

    @Test
    void aLostBlockThatIsOrphanedEndsNoRound() {
        Hash256 lost = loseImmatureBlock("prop:fee=10%", 5);

        rig.pool.node.setPosition(lost, BlockPosition.STALE);
        rig.approve(rig.sheet());
        rig.matureBlock(hash(1), BOUNDARY + 1, 1, REWARD);

        assertPayable(9 * COIN / 2, 9 * COIN / 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop:", "pplns:window=1,underfull=scale,"})
    void aSecondRestoreNeitherRepeatsTheUpdateNorEstimatesByIt(String scheme) {
        Hash256 lost = loseImmatureBlock(scheme + "fee=10%", 6);
        rig.backUp();
        rig.height += MATURE;
        rig.setConfirmations(lost, MATURE);
        rig.restore();

        rig.approve(rig.sheet());
        assertPayable(9 * COIN, 0);

        rig.mine(ALICE, 1);
        rig.matureBlock(hash(1), rig.height + 1, 1, REWARD);
        assertPayable(12 * COIN, 6 * COIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop:", "pplns:window=1,underfull=scale,"})
    @SuppressWarnings("deprecation") // Released programs call it.
    void theDeprecatedProcedureStillSharesByTheBackupsWork(String scheme) {
        backUp(scheme + "fee=10%");
        rig.loseBlock(REWARD, Map.of());
        rig.payouts().refresh().join();

        rig.treasury().closeRestore();
        rig.treasury().share(RewardSharing.byScheme("restore"));

        assertPayable(9 * COIN, 0);
    }

    @Test
    void aSettlementLeavesWhatTheSheetMayTakeBack() {
        rig.scheme = "prop:fee=10%";
        rig.start();
        rig.pool.pool.accounts().put(Account.named("carol")).join();
        rig.credit("carol", COIN);
        rig.mine("carol", 2);
        rig.backUp();
        payTheBackupsRound(Status.MATURE);

        assertThat(settle(COIN))
                .as("released programs repeat settlements before they close a restore")
                .isEqualTo(COIN);
        assertThatThrownBy(() -> settle(COIN + 1)).hasMessageContainingAll("4.5", "ledger reconcile");

        rig.approve(rig.sheet());
        assertThat(settle(2 * COIN)).isEqualTo(COIN);
    }

    private long settle(long total) {
        return rig.pool.pool.accounts().settle("carol", "BTC", total).join().amount();
    }

    @Test
    void theSheetNamesWhatItCannotTakeBack() {
        backUp("prop:fee=10%");
        payTheBackupsRound(Status.MATURE);
        rig.treasury().bookPayment(hash(5), Map.of(ALICE, COIN), 0);
        rig.reward(BOUNDARY - 110, REWARD);

        rig.start();

        assertThat(rig.sheet().notes()).anyMatch(note -> note.startsWith(ALICE + " has received 1 BTC"));
    }

    @Test
    void anOperatorWhoPaysByHandSeesTheHoldAndStillGetsAPlan() {
        rig.hasWallet = false;
        backUp("prop:fee=10%");
        rig.restore();

        assertThat(rig.treasury().operatorLedger().statusWithoutWallet().state())
                .isEqualTo(State.HELD);
        assertThatNoException().isThrownBy(this::plan);

        rig.approve(rig.sheet());
        assertThat(rig.treasury().operatorLedger().statusWithoutWallet().state())
                .isEqualTo(State.IDLE);
        assertThatNoException().isThrownBy(this::plan);
    }

    private void plan() {
        OfflineLedger.replay(rig.pool.journal, sequence -> {}).payables(0, Network.BITCOIN_REGTEST);
    }

    @Test
    void aReplayTakesHeldCreditsFromTheJournalAndNotFromACopyOfTheScheme() {
        AtomicBoolean canCopy = new AtomicBoolean(true);
        PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme(
                (context, price) -> new SmppsScheme.Book(context, price) {
                    @Override
                    public void read(StateReader in) {
                        if (!canCopy.get()) {
                            throw new JournalException("unreadable");
                        }
                        super.read(in);
                    }
                })));
        try (plugIn) {
            rig.hasWallet = false;
            backUp("smpps");
            rig.restore();
            Map.Entry<Long, byte[]> live = rig.gate().ask(ledger -> Map.entry(ledger.lastSequence(), ledger.state()));
            rig.close();

            canCopy.set(false);
            try (LedgerReplay replay = LedgerReplay.from(rig.pool.journal, null)) {
                replay.advanceTo(live.getKey());
                assertThat(replay.accounting().state()).isEqualTo(live.getValue());
                assertThat(replay.accounting().reconciliations().schemes().heldCreditRecords(0))
                        .as("the start has written them")
                        .isEmpty();
            }
        }
    }

    @Test
    void theRoundStaysOpenIfNoBlockWasLost() {
        backUp("prop:fee=10%");
        rig.restore();
        rig.mine(BOB, 2);
        rig.approve(rig.sheet());

        rig.matureBlock(hash(1), BOUNDARY + 1, 1, REWARD);

        assertPayable(9 * COIN / 2, 9 * COIN / 2);
    }

    @Test
    void theNextRestoreDoesNotEstimateByTheEndedRound() {
        loseAlicesBlock("prop:fee=10%");
        rig.approve(rig.sheet());
        rig.backUp();
        rig.height += 1_000;
        rig.loseBlock(REWARD, Map.of());

        rig.approve(rig.sheet());

        assertPayable(0, 9 * COIN);
    }

    @Test
    void theBlocksOfAnEarlierRestoreEndNoLaterRound() {
        loseAlicesBlock("prop:fee=10%");
        rig.approve(rig.sheet());
        rig.backUp();
        rig.restore();
        rig.approve(rig.sheet());
        rig.mine(ALICE, 1);

        rig.matureBlock(hash(1), BOUNDARY + 1, 1, REWARD);

        assertPayable(3 * COIN, 6 * COIN);
    }

    @Test
    void nothingIsPaidBeforeTheOperatorCouldEnterPaymentsFromAnotherWallet() {
        rig.start();
        rig.credit(ALICE, 3 * COIN);
        rig.wallet.fund(COIN);
        rig.backUp();
        rig.restore();

        assertThat(rig.pay().state()).isEqualTo(State.HELD);
        assertThat(rig.pay().reason()).contains("ledger reconcile");
        assertThat(rig.payouts().plan().total()).isEqualTo(3 * COIN);
        assertThat(rig.gate().ask(CoinbaseClaims::debts).claims()).isEmpty();
        assertThat(rig.payouts().health().code())
                .as("RESTORE_OPEN is the only alarm")
                .isEmpty();
        rig.approve(rig.sheet(new ManualPayment(hash(5).toString(), ALICE, 2 * COIN)));
        rig.pay();

        assertThat(rig.received(ALICE)).isEqualTo(COIN);
    }

    @Test
    void thePoolBearsTheFeeBumpsOfALostPayment() {
        rig.policy = rig.policy.withFeePayer(FeePayer.OUTPUTS);
        rig.start();
        rig.wallet.fund(2 * COIN);
        rig.divide(ALICE, COIN);
        rig.backUp();
        rig.payouts().runNow().join();
        rig.payouts().raise(1).join();
        rig.payouts().raise(1).join();
        rig.wallet.mine(10);
        rig.restore();

        Reconciliation sheet = rig.sheet();

        assertThat(row(sheet, ALICE).paid()).isEqualTo(COIN);
        assertThat(row(sheet, FEE).paid())
                .isPositive()
                .isEqualTo(sheet.transactions().get(0).fee() - (COIN - rig.received(ALICE)));
    }
}
