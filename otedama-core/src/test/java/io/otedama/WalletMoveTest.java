package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The move of all the pool's coins to another wallet. */
class WalletMoveTest extends WalletFixture {
    @Test
    void aDeclaredMoveToAnotherWalletReportsOnlyItsPauseForDays() {
        beginMove();
        rig.credit("alice", COIN); // A reward matures in the new wallet.
        wallet.spendAll(FEE, to(wallet.foreignAddress, 10 * COIN - FEE - 1));
        start();
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");
        wallet.mine(6);
        rig.advance(Duration.ofDays(3));
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");
        assertThat(fundsDetail()).contains("not verified");

        wallet = new FakeWallet();
        wallet.fund(11 * COIN - FEE);
        policy = policy.withExternalAddress(false);
        start();
        payouts().release();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
        assertThat(warnings()).doesNotContain("secure the wallet");
    }

    @Test
    void aDeclaredMoveHidesNeitherATheftNorAWalletThatCannotPay() {
        beginMove();
        send(9 * COIN);
        assertThat(issuesIn(6)).contains(OUTFLOW);
        assertThat(rig.pool.health().troubles())
                .noneMatch(issue -> issue.cause().contains("covers"));

        payouts().release();
        assertThat(issuesIn(3)).contains("FUNDS_SHORTFALL");
    }

    private void beginMove() {
        wallet.foreignAddress = FakeAddresses.of(9);
        policy = policy.withExternalAddress(true);
        open();
        payouts().hold("moving");
    }

    @Test
    void theMoveToAnotherWalletEndsWithTheChangeOfWallet() {
        open();
        send(9 * COIN);
        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");
        wallet = new FakeWallet();
        wallet.fund(10 * COIN);
        start();

        assertQuiet();
    }
}
