package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeBackup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions that no running pool has seen, each of which may be a payment that an old copy lacks. */
class UnseenSendsTest extends WalletFixture {
    private Hash256 sendWhileStopped(long amount) {
        rig.close();
        Hash256 txid = send(amount);
        start();
        return txid;
    }

    private void openWithBackup() {
        FakeBackup backup = new FakeBackup(rig.journal);
        backup.provenSinceMillis = rig.clock.epochMillis();
        rig.journal.backup = backup;
        open();
    }

    @Test
    void anUnmarkedOldCopyDoesNotRepeatAManualPaymentToANewerAddress() {
        open();
        long copied = rig.journal.durableSequence();
        rig.pool
                .accounts()
                .put(rig.pool.accounts().find("alice").orElseThrow().withPayout("BTC", Payout.to(OUTSIDE)))
                .join();
        treasury().bookPayment(send(COIN), Map.of("alice", COIN), 0);
        wallet.mine(1);
        rig.truncateJournal(copied);
        start();

        payouts().runNow().join();

        assertThat(received()).isZero();
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
    }

    @Test
    void withoutABackupAWithdrawalFromAStoppedPoolHoldsPayoutsUntilItIsBooked() {
        open();
        sendWhileStopped(COIN);
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");

        runPrintedBooking(payouts().status().reason());

        assertQuiet();
        assertPays();
    }

    @Test
    void withABackupItIsReportedButHoldsNothing() {
        openWithBackup();
        assertReported(sendWhileStopped(COIN));
        assertPays();

        runPrintedBooking(fundsDetail());

        assertQuiet();
    }

    @Test
    void itCanBeIgnoredBeforeThePoolHasSeenIt() {
        openWithSurplus();
        wallet.lag = "rescanning";
        Hash256 txid = sendWhileStopped(COIN);
        wallet.lag = null;

        treasury().ignore(txid, "my float");

        assertQuiet();
    }

    @Test
    void itHoldsPayoutsIfItHasTakenMoreThanThePoolsFees() {
        openWithBackup();
        wallet.fund(2 * COIN);
        rig.credit("pool:reserve", 2 * COIN);
        Hash256 txid = sendWhileStopped(5 * COIN);

        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().reason())
                .contains("payout ignore " + txid)
                .as("a booking that would be rejected")
                .doesNotContain("ledger withdraw");
    }

    @Test
    void itStaysSuspectBesideAPaymentThatTheJournalLacks() {
        openWithBackup();
        rig.close();
        send(COIN);
        wallet.mine(1);
        wallet.spendAll(FEE, to(ALICE, COIN));
        start();

        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().reason()).contains("2 transactions");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bookingEndsTheHoldForAWithdrawalThatAPoolMayHaveBuilt(boolean reportsOrigins) {
        wallet.reportsOrigins = reportsOrigins;
        openWithBackup();
        rig.close();
        PreparedTransaction sent = wallet.prepare(
                new TransactionPlan(List.of(to(OUTSIDE, COIN)), policy.feeRate(), FeePayer.WALLET, policy.maxFee()));
        wallet.broadcast(sent.raw(), sent.txid());
        start();
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().health().remedy()).doesNotContain("payout book");
        assertThat(fundsDetail()).as("a second command would book it twice").doesNotContain("--amount");

        runPrintedBooking(payouts().status().reason());

        assertQuiet();
        assertPays();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 2", "3, 2"})
    void bookingTheirTotalEndsTheHold(int sends, int bookings) {
        open();
        rig.close();
        for (int i = 0; i < sends; i++) {
            send(COIN);
            wallet.mine(1);
        }
        start();

        for (int i = 0; i < bookings; i++) {
            assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
            book(sends * (COIN + FEE) / bookings);
        }

        assertQuiet();
        assertPays();
    }

    @Test
    void aBookingOfAnotherAmountDoesNot() {
        open();
        book(2 * COIN);
        sendWhileStopped(COIN);

        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
    }
}
