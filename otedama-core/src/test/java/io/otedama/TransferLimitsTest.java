package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thief who has the wallet's keys pays its coins to a miner as the fees of transfers. */
class TransferLimitsTest extends WalletFixture {
    @ParameterizedTest
    @ValueSource(longs = {50_000, COIN})
    void anExorbitantFeeIsAnOutflow(long fee) {
        openWithSurplus();

        assertReported(consolidate(fee));
        assertThat(fees()).isEqualTo(4 * COIN);
    }

    @Test
    void soAreRepeatedTransfersThatMergeNothing() {
        openWithSurplus();
        for (int i = 0; i < 10; i++) {
            consolidate(FEE);
            wallet.mine(1);
        }
        assertQuiet();
        wallet.fund(COIN);
        consolidate(FEE);
        wallet.mine(1);
        start();
        assertQuiet();

        assertReported(consolidate(FEE));
    }

    @Test
    void aSmallWalletHasATenthOfTheBudgetForFees() {
        wallet.feeRate = 200_000;
        open();
        for (int i = 0; i < 9; i++) {
            consolidate(policy.maxFee() / 100);
            wallet.mine(1);
        }
        Hash256 last = consolidate(policy.maxFee() / 200);
        assertQuiet();
        wallet.bumpFee(last, policy.maxFee() / 200);
        wallet.fund(1);
        wallet.mine(1);
        assertQuiet();

        assertReported(consolidate(FEE));
    }
}
