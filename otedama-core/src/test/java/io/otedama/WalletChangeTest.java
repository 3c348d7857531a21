package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.COIN;
import static org.assertj.core.api.Assertions.assertThat;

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
            assertThat(rig.issue("PAYMENTS_UNTRACKED")).isNotNull();

            rig.hasWallet = true;
            rig.start();
            rig.pay();
            rig.hasWallet = false;
            rig.start();
            assertThat(rig.issue("PAYMENTS_UNTRACKED")).isNull();
        }
    }
}
