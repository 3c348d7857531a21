package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Transaction;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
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
        rig.journal.backup = new FakeBackup(rig.journal);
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
        approveSheet(Edits.NONE);
    }

    private void approveSheet(Edits edits) {
        Reconciliation sheet = treasury().reconciliation(edits).orElseThrow();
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
    void aManualPaymentThatTheWalletDatesAfterTheRestoreIsOnTheSheet(boolean restarts) {
        open();
        Hash256 txid = loseAPaymentThatConfirmsAfterTheRestore();
        if (restarts) {
            start();
        }
        changeAlicesAddress();

        assertThat(treasury().reconciliation(Edits.NONE).orElseThrow().transactions())
                .extracting(Transaction::txid, Transaction::kind)
                .containsExactly(tuple(txid.toString(), restarts ? null : Reconciliation.Kind.PAYMENT));
        // After a restart, the operator may have made it while the pool was stopped.
        Edits edits = new Edits(
                treasury().reconciliation(Edits.NONE).orElseThrow().restore(),
                List.of(),
                List.of(new Reconciliation.TransactionEdit(txid.toString(), Reconciliation.Kind.PAYMENT, "")),
                List.of(),
                List.of());
        approveSheet(edits);
        rig.node.now = rig.clock::epochMillis; // The delay must end by the node's clock too.
        rig.clock.advance(rig.pool.accounts().policy().addressDelay());
        rig.nextBlock();
        wallet.mine(1);
        payouts().runNow().join();

        assertThat(wallet.received(to(OUTSIDE, 1).script()))
                .as(payouts().status().toString())
                .isEqualTo(6 * COIN);
        assertThat(received()).isZero();
    }

    @Test
    void aWithdrawalWhileTheRestoredPoolRunsHoldsNothing() {
        open();
        restoreOldCopy(rig.journal.durableSequence());
        approveSheet();

        assertReported(send(COIN));
        assertPays();
    }

    @Test
    void aFeeBumpDoesNotEndTheHold() {
        open();
        Hash256 txid = sendWhileStopped(COIN);

        wallet.bumpFee(txid, 500);

        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
    }

    private Hash256 sendInThePoolsFormat(long amount) {
        PreparedTransaction sent = wallet.prepare(
                new TransactionPlan(List.of(to(OUTSIDE, amount)), policy.feeRate(), FeePayer.WALLET, policy.maxFee()));
        wallet.broadcast(sent.raw(), sent.txid());
        return sent.txid();
    }

    @Test
    void aDeclarationOfColdStorageExplainsASweepInThePoolsFormat() {
        open();
        rig.close();
        sendInThePoolsFormat(2 * COIN);
        wallet.mine(1);
        policy = policy.withColdStorage(2 * COIN);

        start();

        assertQuiet();
        assertPays();
    }

    @Test
    void aSweepThatAnOldCopyLacksUsesUpItsDeclaration() {
        open();
        long copied = rig.journal.durableSequence();
        rig.close();
        send(2 * COIN);
        wallet.mine(1);
        policy = policy.withColdStorage(2 * COIN);

        restoreOldCopy(copied);
        approveSheet();

        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - FEE);
        assertReported(send(2 * COIN));
    }

    @ParameterizedTest
    @ValueSource(longs = {COIN, 3 * COIN})
    void aWrongDeclarationIsReportedWithTheAmountThatEndsTheHold(long declared) {
        open();
        rig.close();
        sendInThePoolsFormat(2 * COIN);
        wallet.mine(1);
        policy = policy.withColdStorage(declared);
        start();
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().reason())
                .contains("set payments.coldStorage to 2 BTC")
                .doesNotContain("ledger withdraw");

        policy = policy.withColdStorage(2 * COIN);
        start();

        assertQuiet();
        assertPays();
    }

    @Test
    void aWithdrawalFromAStoppedPoolHoldsPayoutsUntilItIsBookedEvenWithABackup() {
        openWithBackup();
        sendWhileStopped(COIN);
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");

        runPrintedBooking(payouts().status().reason());

        assertQuiet();
        assertPays();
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
        sendInThePoolsFormat(COIN);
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
