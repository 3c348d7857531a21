package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutStatus;
import io.otedama.spi.WalletSigner.Reward;
import io.otedama.testkit.FakeSigner;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a whole pool divides at its signer. */
class PoolDivisionsTest {
    private static final long COIN = RestoreRig.COIN;

    private final RestoreRig rig = new RestoreRig();
    private final FakeSigner signer = new FakeSigner();

    @AfterEach
    void close() {
        rig.close();
    }

    private void mineEqually() {
        rig.wallet.signer = signer;
        rig.start();
        rig.mine(RestoreRig.ALICE, 1);
        rig.mine(RestoreRig.BOB, 1);
    }

    private Reward list(Hash256 block, long amount) {
        return signer.list(block.toString(), amount, block);
    }

    @Test
    void theRewardsOfASheetAreDividedInProportion() {
        mineEqually();
        rig.backUp();
        rig.wallet.fund(60 * COIN);
        Reward small = list(rig.reward(80, 20 * COIN), 20 * COIN);
        Reward large = list(rig.reward(90, 40 * COIN), 40 * COIN);
        rig.restore();
        rig.payouts().refresh().join();
        assertThat(signer.undivided()).hasSize(2);

        rig.approve(rig.sheet());
        assertThat(rig.pay().state()).isEqualTo(PayoutStatus.State.IDLE);
        assertThat(signer.division(small)).isEqualTo(Map.of(RestoreRig.ALICE, 9 * COIN, RestoreRig.BOB, 9 * COIN));
        assertThat(signer.division(large)).isEqualTo(Map.of(RestoreRig.ALICE, 18 * COIN, RestoreRig.BOB, 18 * COIN));
    }

    @Test
    void aBlockThatGoesToTheReserveIsClosedByAnEmptyDivision() {
        rig.scheme = "pps";
        mineEqually();
        rig.matureBlock(RestoreRig.hash(1), 1, 1, COIN);
        Reward reward = list(RestoreRig.hash(1), COIN);
        rig.payouts().refresh().join();
        assertThat(signer.division(reward)).isEmpty();
    }
}
