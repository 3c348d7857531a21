package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.operator.PayoutHoldAction;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pause keeps the coinbases from paying balances, so it must not be forgotten. */
@Tag(Tags.SLOW)
class WalletlessPauseTest {
    @Test
    void healthReportsThePauseUntilItIsReleased() {
        try (RestoreRig rig = new RestoreRig()) {
            rig.scheme = "tides";
            rig.hasWallet = false;
            rig.start();

            rig.treasury().operatorLedger().apply(new PayoutHoldAction(true, "paying by hand"));
            assertThat(rig.issue("PAYMENTS_PAUSED")).isNotNull();

            rig.start();
            assertThat(rig.issue("PAYMENTS_PAUSED")).isNotNull();

            rig.treasury().operatorLedger().apply(new PayoutHoldAction(false, ""));
            assertThat(rig.issue("PAYMENTS_PAUSED")).isNull();
        }
    }
}
