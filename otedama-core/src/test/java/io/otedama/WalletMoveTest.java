package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"paused", "paid at once", "restarted at once", "booked anyway"})
    void aSweepThatOnlyTheNewWalletShowsCostsItsFeeOnce(String how) {
        beginMove();
        sweepWhileStopped(FEE);
        start();
        if (how.equals("paused")) {
            assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");
        }
        payouts().release();
        if (how.equals("paid at once")) {
            assertPays();
        } else if (how.equals("restarted at once")) {
            start();
        }
        assertQuiet();
        if (how.equals("booked anyway")) {
            book(FEE);
        }

        start();
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exorbitant", "not paused", "no sweep", "used wallet"})
    void anyOtherGapInTheNewWalletIsReported(String how) {
        beginMove();
        if (how.equals("not paused")) {
            payouts().release();
        }
        sweepWhileStopped(how.equals("exorbitant") ? 50_000 : FEE);
        if (how.equals("no sweep")) {
            wallet.incoming.clear();
        } else if (how.equals("used wallet")) {
            consolidate(0);
        }
        start();

        assertThat(issuesIn(6)).contains(OUTFLOW);
        assertThat(fees()).isEqualTo(4 * COIN);
    }

    @Test
    void aBookingThatWasPrintedBeforeTheSweepWasChargedDoesNotChargeItAgain() {
        beginMove();
        payouts().release();
        sweepWhileStopped(FEE);
        start();
        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
        String alarm = fundsDetail();
        payouts().hold("securing the wallet");
        start();
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");

        runPrintedBooking(alarm);
        payouts().release();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
    }

    @Test
    void aBriefGapThatARewardCouldExplainIsNoFee() {
        beginMove();
        sweepWhileStopped(FEE);
        Hash256 reward = Hash256.ofDisplay("cd".repeat(32));
        wallet.incoming.put(
                reward, new WalletReceipt(reward, "another", FEE, Hash256.ZERO, 1, rig.clock.epochMillis(), true, 100));
        start();
        wallet.fund(FEE);

        assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");
        assertThat(fees()).isEqualTo(4 * COIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWalletThatLacksThePoolsPaymentsIsNewAlsoAfterThePause(boolean isPaying) {
        beginMove();
        payouts().release();
        assertPays();
        wallet.mine(policy.confirmations());
        payouts().refresh().join();
        long fees = fees();
        sweepWhileStopped(fees, FEE);
        start();
        if (isPaying) {
            wallet.fund(COIN);
            rig.credit("alice", COIN);
            assertThat(payouts().runNow().join().openPayments()).isOne();
            start();
        }

        assertQuiet();
        assertThat(fees()).isEqualTo(fees - FEE);
    }

    @Test
    void aSweepExplainsOnlyOneGap() {
        beginMove();
        sweepWhileStopped(FEE);
        start();
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_PAUSED");
        rig.close();
        wallet.sweep();
        wallet.fund(10 * COIN - FEE - 1);
        start();

        assertThat(issuesIn(6)).contains(OUTFLOW);
    }

    private void sweepWhileStopped(long fee) {
        sweepWhileStopped(10 * COIN, fee);
    }

    private void sweepWhileStopped(long balance, long fee) {
        rig.close();
        String address = wallet.foreignAddress;
        long amount = balance - fee;
        Hash256 txid = Hash256.ofDisplay("ab".repeat(32));
        wallet = new FakeWallet();
        wallet.listsRewards = true;
        wallet.fund(amount);
        wallet.incoming.put(
                txid, new WalletReceipt(txid, address, amount, Hash256.ZERO, 1, rig.clock.epochMillis(), false, 6));
        policy = policy.withExternalAddress(false);
    }
}
