package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.COIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.testkit.Tags;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool that pays in its coinbases has a wallet, and is restored from a copy. */
@Tag(Tags.SLOW)
class AddedWalletTest {
    private final RestoreRig rig = new RestoreRig();

    @AfterEach
    void close() {
        rig.close();
    }

    private void restore(String scheme, boolean hadWallet, long balance) {
        rig.scheme = scheme;
        rig.hasWallet = hadWallet;
        rig.start();
        if (hadWallet) {
            rig.coin().accounting().fundsAudit().request().join();
        }
        if (balance > 0) {
            rig.divide(ALICE, balance);
        }
        rig.wallet.fund(10 * COIN);
        rig.backUp();
        rig.extendChain(ALICE, COIN);
        rig.hasWallet = true;
        rig.restore();
        rig.approve(rig.sheet());
    }

    @Test
    void balancesOfACopyWithoutTheWalletWaitForTheOperatorOnce() {
        restore("tides", false, 3 * COIN);
        rig.start();

        assertThat(rig.pay().reason()).contains("coinbases may have paid", "payout paid");
        assertThat(rig.received(ALICE)).isZero();

        rig.treasury().bookPayment(Hash256.ofDisplay("cb".repeat(32)), Map.of(ALICE, COIN), 0);
        rig.treasury().operatorLedger().apply(new PayoutHoldAction(false, ""));
        rig.start();
        rig.pay();
        assertThat(rig.received(ALICE)).isEqualTo(2 * COIN);
    }

    @Test
    void soDoThoseOfACopyWhoseWalletHadBeenRemoved() {
        rig.scheme = "tides";
        rig.start();
        rig.coin().accounting().fundsAudit().request().join();

        restore("tides", false, 3 * COIN);

        assertThat(rig.pay().reason()).contains("coinbases may have paid");
    }

    @ParameterizedTest
    @CsvSource({"tides, true, 100000000", "tides, false, 0", "pplns, false, 100000000"})
    void nothingWaitsIfNoCoinbaseCanHavePaidABalance(String scheme, boolean hadWallet, long balance) {
        restore(scheme, hadWallet, balance);

        assertThat(rig.pay().reason()).isEmpty();
        assertThat(rig.received(ALICE)).isEqualTo(balance);
    }
}
