package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.hash;
import static io.otedama.RestoreRig.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.chain.Hash256;
import io.otedama.payment.WalletAccess;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordType;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A manual payment is debited alike, whether the pool's clock is right, ahead of the wallet's or behind it. A lost payment that the wallet finds late is not taken for a new one. */
class MisdatedSendsTest {
    private final RestoreRig rig = new RestoreRig();

    @BeforeEach
    void oweOneCoin() {
        rig.scheme = "pplns:fee=0,underfull=scale";
        rig.wallet.reportsHeights = true;
        rig.wallet.mine(BOUNDARY);
        start();
        rig.mine(ALICE, 1);
        rig.credit(ALICE, COIN);
        rig.backUp();
    }

    @AfterEach
    void replaysAndCloses() {
        try (rig) {
            rig.assertReplays();
        }
    }

    private void start() {
        rig.start();
        awaitComparison();
    }

    private void awaitComparison() {
        rig.payouts().inspect(WalletAccess::hasUnbookedTransactions).join();
        rig.pool.clock.advance(Duration.ofMinutes(1));
    }

    /** For a negative error, the clock of the wallet and the node jumps ahead. */
    private void setClockError(int hours) {
        rig.pool.clock.advance(Duration.ofHours(Math.max(0, hours)));
        rig.wallet.now = () -> rig.now() - Duration.ofHours(hours).toMillis();
    }

    private void earnTenCoins() {
        rig.setConfirmations(hash(1), 150);
        rig.matureBlock(hash(1), rig.height + 1, 1, 10 * COIN);
        rig.wallet.fund(10 * COIN);
        for (int i = 0; i < 150; i++) {
            rig.wallet.mineEmptyBlock();
        }
        rig.height += 150;
    }

    private Hash256 payByHand(long amount) {
        Hash256 txid = rig.wallet.payLessFee(new PaymentOutput(script(ALICE), amount), 0);
        rig.pool.clock.advance(Duration.ofMinutes(1));
        return txid;
    }

    private long balanceAfterBooking() {
        rig.payouts().bookSends(List.of()).join();
        return rig.payable(ALICE);
    }

    @ParameterizedTest
    @CsvSource({"0,false,true", "72,false,true", "72,true,true", "72,true,false", "-2,true,true"})
    void aPaymentAfterAStartPaysTheEarningsSince(int errorHours, boolean isWhileStopped, boolean reportsHeights) {
        rig.wallet.reportsHeights = reportsHeights;
        rig.pool.close();
        setClockError(errorHours);
        start();
        earnTenCoins();

        if (isWhileStopped) {
            rig.pool.close();
        }
        payByHand(4 * COIN);
        rig.wallet.mine(1);
        if (isWhileStopped) {
            start();
        }

        assertThat(balanceAfterBooking()).isEqualTo(7 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"0,1", "72,1", "72,0", "-2,1"})
    void aPaymentAfterARestoreNeedsNoSheet(int errorHours, int confirmations) {
        rig.pool.close();
        setClockError(errorHours);
        rig.restore();
        rig.approve(rig.sheet());
        earnTenCoins();
        rig.pool.clock.advance(Duration.ofMinutes(1));

        payByHand(4 * COIN);
        if (confirmations > 0) {
            rig.wallet.mine(confirmations);
        }

        assertThat(rig.treasury().reconciliation(Edits.NONE)).isEmpty();
        assertThat(balanceAfterBooking()).isEqualTo(7 * COIN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 72, -2})
    void theSheetAsksAboutAPaymentThatWasMadeWhileItWasOpen(int errorHours) {
        rig.pool.close();
        setClockError(errorHours);
        rig.restore();
        awaitComparison();
        earnTenCoins();
        Hash256 txid = payByHand(4 * COIN);
        start();

        assertThat(rig.sheet().problems()).singleElement().asString().contains(txid.toString());
        Reconciliation sheet = rig.sheet(new TransactionEdit(txid.toString(), Kind.LATER, ""));
        assertThat(sheet.wallet().difference())
                .as("the wallet lacks nothing for a transaction that will be booked")
                .isEqualTo(rig.sheet().wallet().difference() + 4 * COIN);
        rig.approve(sheet);

        assertThat(balanceAfterBooking()).isEqualTo(7 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void soItDoesIfThePoolWasStoppedWhateverTheFormat(boolean reportsOrigins, boolean hasEarned) {
        rig.wallet.reportsOrigins = reportsOrigins;
        rig.restore();
        awaitComparison();
        if (hasEarned) {
            earnTenCoins();
        }
        rig.pool.close();
        Hash256 txid = payInThePoolsFormat();
        start();

        assertThat(rig.sheet().problems()).singleElement().asString().contains(txid.toString());
        rig.approve(rig.sheet(new TransactionEdit(txid.toString(), Kind.LATER, "")));
        start();

        assertThat(balanceAfterBooking()).isEqualTo((hasEarned ? 10 * COIN : 0) + COIN / 2);
        assertThat(rig.issue("RESTORE_OPEN")).isNull();
    }

    private Hash256 payInThePoolsFormat() {
        PreparedTransaction sent = rig.wallet.prepare(new TransactionPlan(
                List.of(new PaymentOutput(script(ALICE), COIN / 2)),
                rig.policy.feeRate(),
                FeePayer.WALLET,
                rig.policy.maxFee()));
        rig.wallet.broadcast(sent.raw(), sent.txid());
        return sent.txid();
    }

    @Test
    void aHoldOffersNoBookingThatAnApprovedSheetRulesOut() {
        rig.restore();
        rig.approve(rig.sheet());
        rig.pool.close();
        payInThePoolsFormat();
        start();

        assertThat(rig.pay().reason()).contains("journal/RESTORED").doesNotContain("payout book");
    }

    @ParameterizedTest
    @CsvSource({"0,1", "72,3", "-2,1", "-2,3"})
    void paymentsBeforeARestoreAreOnItsSheet(int errorHours, int payments) {
        rig.pool.close();
        setClockError(errorHours);
        for (int i = 0; i < payments; i++) {
            payByHand(COIN / 20);
        }
        rig.restore();
        awaitComparison();
        earnTenCoins();
        rig.wallet.mine(10);
        start();

        rig.approve(rig.sheet());

        assertThat(rig.payable(ALICE)).isEqualTo(11 * COIN - payments * COIN / 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 72, -2})
    void aPaymentBeforeAStartLeavesTheEarningsSinceOwedHoweverLateItConfirms(int errorHours) {
        rig.pool.close();
        setClockError(errorHours);
        payByHand(4 * COIN);
        start();
        earnTenCoins();
        rig.wallet.mine(1);
        start();

        assertThat(balanceAfterBooking()).isEqualTo(10 * COIN);
    }

    /** Loses a payout of four coins, which the wallet does not find until its node has caught up. */
    private void losePayoutInJournalAndWallet(boolean isMarked) {
        rig.credit(ALICE, 3 * COIN);
        rig.pay();
        rig.wallet.transactions().forEach(sent -> rig.wallet.forgotten.add(sent.txid()));
        rig.wallet.fund(COIN);
        rig.height += 20;
        rig.putBackCopy(isMarked);
        start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostPayoutThatTheWalletFindsLateNeedsASheet(boolean reportsOrigins) {
        rig.wallet.reportsOrigins = reportsOrigins;
        losePayoutInJournalAndWallet(true);
        rig.approve(rig.sheet());
        earnTenCoins();

        rig.wallet.forgotten.clear();

        assertThat(rig.treasury().reconciliation(Edits.NONE)).isPresent();
    }

    @Test
    void aLostPayoutThatAnUnmarkedCopyFindsLateLeavesTheEarningsSinceOwed() {
        losePayoutInJournalAndWallet(false);
        earnTenCoins();

        rig.wallet.forgotten.clear();

        assertThat(balanceAfterBooking()).isEqualTo(10 * COIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostManualPaymentThatALateRescanFindsCoversTheEarningsSinceOnlyInDoubt(boolean reportsHeights) {
        rig.wallet.reportsHeights = reportsHeights;
        rig.pool.close();
        Hash256 txid = rig.send(ALICE, 4 * COIN, 0);
        rig.height += 10;
        rig.wallet.forgotten.add(txid);
        rig.restore();
        awaitComparison();
        earnTenCoins();

        rig.wallet.forgotten.clear();

        assertThat(balanceAfterBooking()).isEqualTo((reportsHeights ? 10 : 7) * COIN);
    }

    private void loseManualPaymentAboveTheNodesTip(int errorHours) {
        rig.pool.close();
        rig.wallet.forgotten.add(rig.send(ALICE, 4 * COIN, 0));
        rig.putBackCopy(true);
        setClockError(errorHours);
        start();
        rig.height += 10;
    }

    @ParameterizedTest
    @CsvSource({"0,false", "0,true", "72,true"})
    void aLostManualPaymentInABlockThatTheNodeLackedIsOnTheOpenSheet(int errorHours, boolean restarts) {
        loseManualPaymentAboveTheNodesTip(errorHours);
        earnTenCoins();
        if (restarts) {
            start();
        }

        Hash256 txid = List.copyOf(rig.wallet.forgotten).get(0);
        rig.wallet.forgotten.clear();
        rig.approve(rig.sheet(new TransactionEdit(txid.toString(), Kind.PAYMENT, "")));

        assertThat(rig.payable(ALICE)).isEqualTo(10 * COIN);
    }

    @Test
    void afterTheApprovalSuchAPaymentHoldsPayoutsUntilItIsBooked() {
        loseManualPaymentAboveTheNodesTip(0);
        rig.approve(rig.sheet());
        earnTenCoins();

        rig.wallet.forgotten.clear();

        assertThat(rig.payouts().inspect(WalletAccess::hasUnbookedTransactions).join())
                .isTrue();
        assertThat(balanceAfterBooking()).isEqualTo(10 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"0,false", "0,true", "72,true", "-2,true"})
    void aWitnessedPaymentShowsNoOldCopyEvenAfterARestart(int errorHours, boolean reportsOrigins) {
        rig.wallet.reportsOrigins = reportsOrigins;
        setClockError(errorHours);
        payInThePoolsFormat();
        awaitComparison();

        start();
        rig.payouts().bookSends(List.of()).join();

        assertThat(rig.gate().ask(ledger -> ledger.restores().gaps()).isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentBeforeTheFirstReadPaysTheEarningsSinceAStartWithTheClockAhead(boolean reportsOrigins) {
        rig.wallet.reportsOrigins = reportsOrigins;
        rig.pool.close();
        setClockError(72);
        rig.wallet.lag = "rescanning";
        rig.start();
        earnTenCoins();
        payByHand(4 * COIN);
        rig.wallet.mine(1);

        rig.wallet.lag = null;

        assertThat(balanceAfterBooking()).isEqualTo(7 * COIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentAfterTheWholeHostsClockWasSetBackPaysTheEarningsSince(boolean isBookedLater) {
        rig.pool.close();
        rig.pool.clock.shiftWallClock(Duration.ofHours(5));
        start();
        rig.pool.clock.shiftWallClock(Duration.ofHours(-5));
        earnTenCoins();
        payByHand(4 * COIN);
        rig.wallet.mine(1);
        if (isBookedLater) {
            start();
            rig.pool.clock.advance(Duration.ofHours(6));
            start();
        }

        assertThat(balanceAfterBooking()).isEqualTo(7 * COIN);
    }

    @ParameterizedTest
    @CsvSource({"0,true", "72,true", "0,false", "72,false"})
    void onlyAPayoutAfterTheOpenSheetRevealsThatAContinuousBackupEndsEarly(int errorHours, boolean paysLater) {
        rig.wallet.fund(COIN);
        rig.pay();
        rig.pool.close();
        setClockError(errorHours);
        rig.restore();
        awaitComparison();
        long end = rig.pool.journal.durableSequence();
        String openSheet = rig.sheet().restore();
        if (paysLater) {
            rig.approve(rig.sheet());
            rig.credit(ALICE, COIN);
            rig.pay();
        }
        rig.pool.truncateJournal(end);
        rig.pool.journal.append(FundsRecord.runCut(rig.now()));
        rig.pool.journal.flush();

        rig.startWithoutAwaitingBoundary();
        awaitComparison();
        OutcomeRig.awaitThat(() -> rig.gate()
                .ask(ledger -> ledger.registry().backupStatus().uncheckedRuns().isEmpty()));

        assertThat(rig.sheet().restore().equals(openSheet)).isEqualTo(!paysLater);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 72, -2})
    void anUnmarkedCopyDoesNotTakeALostPayoutToAnUnknownMinerForAWithdrawal(int errorHours) {
        rig.correct(ALICE, BOB, COIN);
        setClockError(errorHours);
        rig.wallet.fund(COIN);
        rig.pay();
        assertThat(rig.received(BOB)).isPositive();
        rig.putBackCopy(false);

        for (int i = 0; i < 2; i++) {
            start();
            assertThat(rig.payouts()
                            .inspect(WalletAccess::hasUnbookedTransactions)
                            .join())
                    .isTrue();
            rig.pool.clock.advance(Duration.ofHours(3));
            rig.mine(ALICE, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnmarkedCopyIsOfferedTheSheetBeforeTheDeprecatedProcedure(boolean isLost) {
        rig.wallet.fund(COIN);
        if (isLost) {
            rig.pay();
            rig.putBackCopy(false);
            start();
        } else {
            payByHand(COIN);
        }

        String hold = rig.pay().reason();

        assertThat(hold.indexOf("ledger reconcile") < hold.indexOf("payout book"))
                .as(hold)
                .isEqualTo(isLost);
        assertThat(rig.payouts().dryRunBooking(List.of(), List.of()).join().showsOldCopy())
                .isEqualTo(isLost);
    }

    /** A cluster keeps the older format until its last node is upgraded. */
    @ParameterizedTest
    @CsvSource({"15,0", "16,1"})
    void aHeldTransactionIsJournaledOnceIfTheFormatAllowsThat(int format, int expected) {
        try (RestoreRig other = new RestoreRig()) {
            other.pool.journal.bootFormat = format;
            other.start();
            other.credit(ALICE, COIN);
            other.send(ALICE, COIN, 0);
            other.payouts().inspect(WalletAccess::hasUnbookedTransactions).join();
            other.start();
            for (int i = 0; i < 2; i++) {
                other.payouts().inspect(WalletAccess::hasUnbookedTransactions).join();
            }

            int listings = 0;
            try (JournalCursor cursor = other.pool.journal.readFrom(1)) {
                while (cursor.next()) {
                    listings += cursor.record().type() == RecordType.WALLET_LISTING ? 1 : 0;
                }
            }
            assertThat(listings).isEqualTo(expected);
        }
    }

    @Test
    void aClockJumpBeforeACorrectionIsNoDowntime() {
        rig.pool.close();
        rig.scheme = "pps:fee=0,reserve=" + 1_000_000 * COIN;
        start();
        setClockError(72);
        rig.credit(ALICE, COIN);
        rig.mine(ALICE, 1);
        rig.pool.node.pushBlock(BOUNDARY + 2, 1);
        OutcomeRig.awaitThat(() -> rig.payable(ALICE) > 2 * COIN);

        payByHand(rig.payable(ALICE));

        assertThat(balanceAfterBooking()).isZero();
    }
}
