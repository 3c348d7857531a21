package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which transaction each of the operator's bookings explains. */
class WithdrawalBookingsTest extends WalletFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBookingExplainsOneWithdrawal(boolean isBookedFirst) {
        openWithSurplus();
        if (isBookedFirst) {
            book(COIN + FEE);
            assertQuiet();
        }
        send(COIN);
        if (!isBookedFirst) {
            book(COIN + FEE);
        }
        wallet.mine(1);
        assertQuiet();

        assertReported(send(COIN));
    }

    @Test
    void oneBookingCanCoverSeveralTransactions() {
        openWithSurplus();
        send(COIN);
        wallet.mine(1);
        consolidate(FEE);
        wallet.mine(1);
        send(2 * COIN);
        assertThat(issuesIn(6)).containsExactly(OUTFLOW);

        book(3 * COIN + 3 * FEE);

        assertQuiet();
        assertThat(fees()).isEqualTo(COIN - 3 * FEE);
    }

    @Test
    void anOldBookingWithoutATransactionHidesNoTheft() {
        openWithSurplus();
        book(2 * COIN);
        rig.clock.advance(Duration.ofDays(2));

        assertReported(send(COIN));
    }

    @Test
    void anOutflowNamesWhatHasArrivedInColdStorage() {
        open();
        assertReported(send(COIN));

        assertThat(fundsDetail())
                .contains("1.00001800 BTC left the wallet", "add 1.00000000 BTC to payments.coldStorage");
    }

    @Test
    void anUnbookedFeeIsNotOfferedAsColdStorage() {
        open();
        book(COIN);
        assertReported(send(COIN));

        assertThat(fundsDetail()).doesNotContain("payments.coldStorage");
    }

    @Test
    void coinsOfNoAccountAreNamedUntilTheyAreDeposited() {
        open();
        assertThat(fundsDetail()).doesNotContain("more than the ledger");

        wallet.fund(COIN / 4);
        assertQuiet();
        assertThat(fundsDetail()).contains("0.25000000 BTC more than the ledger");
        assertQuiet();
        assertThat(fundsLog()).containsOnlyOnce("ledger deposit --amount 25000000");

        treasury().deposit(new Deposit("pool:fee", COIN / 4, "returned", null));
        assertQuiet();
        assertThat(fundsDetail()).doesNotContain("more than the ledger");
    }

    @Test
    void aFeeBumpOfABookedWithdrawalLeavesOnlyTheExtraFee() {
        open();
        Hash256 first = send(COIN);
        book(COIN + FEE);
        assertQuiet();
        rig.close();
        Hash256 bumped = wallet.bumpFee(first, 500);
        start();
        assertReported(bumped);
        assertThat(warnings()).contains("0.000005 BTC left the wallet");

        runPrintedBooking(fundsDetail());

        assertQuiet();
        assertThat(fees()).isEqualTo(3 * COIN - FEE - 500);
    }

    @Test
    void aNamedBookingIsNotSpentOnAConsolidation() {
        wallet.feeRate = 100_000;
        openWithSurplus();
        consolidate(50_000);
        wallet.mine(1);
        assertQuiet();

        book(10_000 + FEE, send(10_000));

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - 60_000 - FEE);
    }

    @Test
    void aNamedBookingIsNotSpentOnAnotherOutflowOfThatAmount() {
        openWithSurplus();
        Hash256 unbooked = send(COIN);
        wallet.mine(1);
        book(COIN + FEE, send(COIN));

        assertReported(unbooked);
    }

    @Test
    void anUnsentWithdrawalDoesNotHideASmallerTheft() {
        openWithSurplus();
        book(2 * COIN);

        assertReported(send(COIN));
    }

    /** The fee of a return from cold storage is one, since the pool cannot see it. */
    @Test
    void aBookingBelowTheFeeOfARecentTransferIsCharged() {
        openWithSurplus();
        consolidate(FEE);
        assertQuiet();

        book(FEE - 500);

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE - (FEE - 500));
    }

    @Test
    void aNamedBookingFollowsAFeeBump() {
        openWithSurplus();
        Hash256 first = consolidate(FEE);
        book(FEE, first);
        wallet.bumpFee(first, 500);

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE - 500);
    }

    @Test
    void aReferenceMayOnlyLookLikeATxid() {
        openWithSurplus();
        send(COIN);
        book(COIN + FEE, Hash256.ofDisplay("ab".repeat(32)));

        assertQuiet();
    }

    @Test
    void thePrintedBookingOfAGapIsNotSpentOnAConsolidation() {
        wallet.feeRate = 100_000;
        open();
        consolidate(50_000);
        assertQuiet();
        wallet = new FakeWallet();
        wallet.fund(10 * COIN - 50_000 - FEE);
        start();
        assertThat(issuesIn(6)).containsExactly(OUTFLOW);

        runPrintedBooking(fundsDetail());

        assertQuiet();
    }

    @Test
    void theBookingOfAGapExplainsNoLaterOutflow() {
        open();
        wallet = new FakeWallet();
        wallet.fund(9 * COIN);
        start();
        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
        runPrintedBooking(fundsDetail());
        assertQuiet();
        rig.clock.advance(Duration.ofHours(3));
        wallet.fund(100 * COIN);

        assertReported(send(COIN - FEE));
    }

    @Test
    void thePrintedReferenceIsUnused() {
        openWithSurplus();
        Hash256 txid = send(COIN);
        book(COIN + FEE, txid);
        assertQuiet();
        wallet.reorgOut(txid, false);
        assertQuiet();
        wallet.payLessFee(to(OUTSIDE, COIN + FEE), FEE);
        wallet.fund(1);
        assertQuiet();
        wallet.broadcast(wallet.find(txid).orElseThrow().raw(), txid);
        assertReported(txid);

        runPrintedBooking(fundsDetail());

        assertQuiet();
    }
}
