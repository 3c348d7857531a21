package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.ManualPayment;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an old copy pays before and after its sheet is approved. Alice mines before the backup, and Bob after the restore. */
class ReconciledSchemesTest {
    private static final long REWARD = 10 * COIN;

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
        loseAlicesBlock("prop:fee=10%");
        rig.recordBlock(hash(1), BOUNDARY + 1, 1, REWARD, Status.FOUND, atApproval);
        rig.assertReplays();

        rig.approve(rig.sheet());
        rig.recordBlock(hash(1), BOUNDARY + 1, 1, REWARD, Status.MATURE);

        assertPayable(0, 9 * COIN);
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
