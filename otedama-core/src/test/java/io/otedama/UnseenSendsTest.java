package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.Edits;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.payment.Charge;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeBackup;
import java.time.Duration;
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

    private void changeAlicesAddress() {
        rig.pool
                .accounts()
                .put(rig.pool.accounts().find("alice").orElseThrow().withPayout("BTC", Payout.to(OUTSIDE)))
                .join();
    }

    private void enableBackup() {
        FakeBackup backup = new FakeBackup(rig.journal);
        backup.provenSinceMillis = rig.clock.epochMillis();
        rig.journal.backup = backup;
    }

    private void openWithBackup() {
        enableBackup();
        open();
    }

    @Test
    void anUnmarkedOldCopyDoesNotRepeatAManualPaymentToANewerAddress() {
        open();
        long copied = rig.journal.durableSequence();
        changeAlicesAddress();
        treasury().bookPayment(send(COIN), Map.of("alice", COIN), 0);
        wallet.mine(1);
        rig.truncateJournal(copied);
        start();

        payouts().runNow().join();

        assertThat(received()).isZero();
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
    }

    /** Replaces the journal by a marked copy, which gets a new continuous backup. */
    private void restoreOldCopy(long sequence) {
        int format = rig.journal.bootFormat;
        rig.truncateJournal(sequence);
        rig.journal.bootFormat = format;
        rig.journal.restoredSequence = sequence;
        rig.clock.advance(Duration.ofHours(1));
        enableBackup();
        start();
    }

    private void approveSheet() {
        Reconciliation sheet = treasury().reconciliation(Edits.NONE).orElseThrow();
        treasury().reconcile(sheet.id(), sheet.edits());
        rig.pool.accounts().resumeTransfers().join();
    }

    /** A Monero wallet dates a transaction by its block, once it has one. */
    private Hash256 loseAPaymentThatConfirmsAfterTheRestore() {
        long copied = rig.journal.durableSequence();
        Hash256 txid = send(COIN);
        wallet.lag = "syncing";
        restoreOldCopy(copied);
        rig.clock.advance(Duration.ofMinutes(2));
        wallet.mine(1);
        wallet.rescan();
        wallet.lag = null;
        return txid;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOldCopyDoesNotRepeatAManualPaymentThatTheWalletDatesAfterTheRestore(boolean restarts) {
        open();
        Hash256 txid = loseAPaymentThatConfirmsAfterTheRestore();
        approveSheet();
        if (restarts) {
            start();
        }

        payouts().runNow().join();

        assertThat(received()).isZero();
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().reason()).contains("payout book " + txid);

        changeAlicesAddress();
        payouts()
                .bookSends(List.of(txid), List.of(new Charge(OUTSIDE, "alice")))
                .join();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyWithoutPayoutAddressesDoesNotRepeatItEither(boolean isAddressSetFirst) {
        wallet.fund(10 * COIN);
        start();
        rig.pool.accounts().put(Account.named("alice")).join();
        rig.credit("alice", 6 * COIN);
        rig.credit("pool:fee", 4 * COIN);
        loseAPaymentThatConfirmsAfterTheRestore();
        rig.clock.advance(Duration.ofMinutes(2));
        if (isAddressSetFirst) {
            changeAlicesAddress();
        }
        approveSheet();
        payouts().runNow().join();
        changeAlicesAddress();
        rig.clock.advance(rig.pool.accounts().policy().addressDelay());
        wallet.mine(1);

        payouts().runNow().join();

        assertThat(wallet.received(to(OUTSIDE, 1).script())).isEqualTo(COIN);
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
    }

    @ParameterizedTest
    @CsvSource({"2, true", "4, false"})
    void withoutAListingAWithdrawalHoldsPayoutsOnlySoonAfterARestore(int days, boolean isHeld) {
        rig.journal.bootFormat = 15; // The last format without listings.
        open();
        restoreOldCopy(rig.journal.durableSequence());
        approveSheet();
        rig.clock.advance(Duration.ofDays(days));

        sendWhileStopped(COIN);

        assertThat(issuesIn(6).contains("PAYMENTS_UNBOOKED")).isEqualTo(isHeld);
        if (isHeld) {
            runPrintedBooking(payouts().status().reason());
            assertQuiet();
        }
        assertPays();
    }

    @Test
    void aWithdrawalAfterTheRestoredPoolHasReadItsWalletHoldsNothing() {
        open();
        restoreOldCopy(rig.journal.durableSequence());
        rig.clock.advance(Duration.ofMinutes(2));
        approveSheet();

        assertReported(sendWhileStopped(COIN));
        assertPays();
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
