package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Coins that leave the wallet, but remain the pool's. */
class ColdStorageTest extends WalletFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void declaringColdStorageExplainsTheMoveThere(boolean isStopped) {
        open();
        if (isStopped) {
            rig.close();
        }
        Hash256 txid = send(3 * COIN);
        if (!isStopped) {
            assertReported(txid);
        }
        policy = policy.withColdStorage(3 * COIN);
        start();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
        assertPays();
    }

    @Test
    void coldStorageThatWasAlwaysDeclaredHidesNoTheft() {
        policy = policy.withColdStorage(3 * COIN);
        open();
        start();

        assertReported(send(3 * COIN));
    }

    @Test
    void theBookedFeeOfAMoveToColdStorageIsChargedOnce() {
        open();
        Hash256 txid = send(3 * COIN);
        book(FEE, txid);
        assertReported(txid);
        policy = policy.withColdStorage(3 * COIN);
        start();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
    }

    @Test
    void whatIsInColdStorageIsNotWithdrawable() {
        open();
        send(3 * COIN);
        wallet.mine(1);
        policy = policy.withColdStorage(3 * COIN);
        start();
        assertQuiet();

        long amount = treasury().withdrawable().join();
        book(amount, send(amount - FEE));

        assertPays();
        assertThat(amount).isEqualTo(COIN - FEE - 100_000);
    }
}
