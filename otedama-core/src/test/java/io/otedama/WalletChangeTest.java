package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.health.HealthCode;
import io.otedama.operator.PayoutHoldAction;
import org.junit.jupiter.api.Test;

class WalletChangeTest {
    @Test
    void aPendingPaymentOfARemovedWalletIsReportedAtTheStart() {
        try (RestoreRig rig = new RestoreRig()) {
            rig.start();
            rig.credit(ALICE, COIN);
            rig.wallet.fund(COIN);
            rig.payouts().runNow().join();

            rig.hasWallet = false;
            rig.start();
            var untracked = raised(HealthCode.PAYMENTS_UNTRACKED, () -> rig.issue("PAYMENTS_UNTRACKED"));

            rig.treasury().operatorLedger().apply(new PayoutHoldAction(true, "changing the wallet"));
            assertThat(rig.issue("PAYMENTS_UNTRACKED")).as("during a pause").isNotNull();
            assertThat(rig.issue("PAYMENTS_PAUSED"))
                    .extracting(Trouble::component)
                    .isEqualTo("payments");
            rig.treasury().operatorLedger().apply(new PayoutHoldAction(false, ""));

            rig.hasWallet = true;
            rig.start();
            untracked.assertEnded();
            rig.pay();
            rig.hasWallet = false;
            rig.start();
            assertThat(rig.issue("PAYMENTS_UNTRACKED")).isNull();
        }
    }
}
