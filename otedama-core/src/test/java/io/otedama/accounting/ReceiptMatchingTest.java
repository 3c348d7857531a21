package io.otedama.accounting;

import static io.otedama.accounting.EarningsRig.FIRST_DAY;
import static io.otedama.accounting.EarningsRig.REWARD;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.BootRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which work an upstream payment settles when payments are short, missing, split or made in the middle of an
 * hour.
 */
class ReceiptMatchingTest {
    /** The last BOOT format under which each receipt is matched on its own, and by whole hours. */
    private static final int OLDER_FORMAT = 5;

    private EarningsRig rig;

    private void start(int format, String pays) {
        rig = new EarningsRig(AccountingRig.ofFormat(format), "pplns", pays);
        rig.job(REWARD);
    }

    private void start(String pays) {
        start(BootRecord.newestFormat(), pays);
    }

    @AfterEach
    void checkThatSnapshotAndReplayAgree() {
        byte[] state = rig.ledger.accounting.state();
        assertThat(rig.ledger.restored(state).state()).isEqualTo(state);
        assertThat(rig.ledger.replayed().state()).isEqualTo(state);
    }

    private List<Long> payable(String... miners) {
        return Stream.of(miners).map(rig::payable).toList();
    }

    private void nextBlock() {
        rig.height++;
        rig.job(REWARD);
    }

    /** Receives a short payment and then a full one, and returns the short one. */
    private WalletReceipt payShortThenInFull() {
        rig.mine(1, "alice", 10_000);
        rig.mine(25, "bob", 10_000);
        WalletReceipt tooSmall = rig.receive(26, 8_500, false);
        rig.receive(50, 9_800, false);
        return tooSmall;
    }

    @Test
    void paymentsAfterAnUnpaidDayMatchOnceItIsWrittenOff() {
        start("daily");
        rig.mine(12, "unlucky", 5_000);
        List<String> miners = List.of("alice", "bob", "carol");
        for (int day = 1; day <= miners.size(); day++) {
            rig.mine(day * 24L, miners.get(day - 1), 10_000);
            rig.receive(day * 24L + 25, 9_800, false);
        }
        assertThat(rig.unassigned()).isEqualTo(3 * 9_800);

        assertThat(rig.writeOff(7, 8)).as("days without work").isFalse();
        assertThat(rig.writeOff(0, 0)).isTrue();
        rig.matchAgain();

        assertThat(payable("unlucky", "alice", "bob", "carol")).containsExactly(0L, 9_800L, 9_800L, 9_800L);
        assertThat(rig.unassigned()).isZero();
        assertThat(rig.account().overdueMillis(0)).isEmpty();
    }

    /** Alice mines alone on day 0, and Bob joins on day 1. Returns the payment for day 1, which comes first. */
    private WalletReceipt skipADay(long bobsWork) {
        rig.mine(1, "alice", 10_000);
        rig.mine(25, "alice", 10_000);
        rig.mine(26, "bob", bobsWork);
        return rig.receive(50, (10_000 + bobsWork) * 975 / 1_000, false);
    }

    @ParameterizedTest
    @ValueSource(longs = {800, 900, 1_200})
    void aPaymentThatFitsALaterDayBetterWaitsAndTheLateOneThenFindsItsDay(long bobsWork) {
        start("daily");
        WalletReceipt early = skipADay(bobsWork);
        rig.receive(60, 9_750, false);
        rig.matchAgain();
        assertThat(payable("alice", "bob")).containsOnly(0L);

        rig.assign(early, 1, 1);
        rig.matchAgain();

        assertThat(payable("alice", "bob")).containsExactly(19_500L, bobsWork * 975 / 1_000);
        assertThat(rig.account().unsettledDays()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10000, 10300, 10042, 1", "10000, 9500, 9262, 1", "10000, 9750, 9750, 0", "10000, 10100, 9847, 0"})
    void theUpstreamsYieldSoFarSaysWhichDayFitsBetter(long first, long second, long amount, int held) {
        start("daily");
        rig.mine(1, "alice", 10_000);
        rig.receive(26, 9_750, false);
        rig.mine(27, "alice", first);
        rig.mine(49, "bob", second);

        rig.receive(74, amount, false);

        assertThat(rig.unassigned()).isEqualTo(held * amount);
    }

    @Test
    void anUpstreamThatAlwaysPaysADayLateHasSkippedNothing() {
        start("daily");
        rig.mine(1, "alice", 10_000);
        rig.mine(25, "alice", 10_000);
        rig.receive(50, 10_000, false);
        rig.mine(51, "bob", 10_300);

        rig.receive(74, 10_300, false);

        assertThat(rig.unassigned()).isZero();
    }

    @Test
    void aPaymentForSeveralLaterDaysWaitsButNotOneForAllDays() {
        start("daily");
        rig.mine(1, "alice", 300);
        rig.mine(25, "alice", 10_000);
        rig.receive(50, 10_000, false);
        assertThat(rig.unassigned()).isZero();

        rig.mine(51, "alice", 10_000);
        rig.mine(73, "alice", 10_000);
        rig.mine(97, "bob", 11_800);
        rig.receive(122, 21_200, false);
        assertThat(rig.unassigned()).isEqualTo(21_200);
    }

    @Test
    void workIsOverdueFromTheDayOnWhichItReachesTheMinimumPayoutOrTheSmallestPayment() {
        start("daily");
        Earnings earnings = rig.ledger.accounting.earnings();
        rig.mine(1, "alice", 100);
        rig.receive(30, 1, false);
        assertThat(earnings.overdueMillis(rig.account(), 1_000)).isEmpty();

        rig.mine(10 * 24, "alice", 500);
        rig.mine(20 * 24, "alice", 500);
        assertThat(earnings.overdueMillis(rig.account(), 1_000)).hasValue(EarningsRig.millis(24 * 24));

        rig.receive(21 * 24, 1_080, false);
        rig.mine(22 * 24, "alice", 1_100);
        assertThat(earnings.overdueMillis(rig.account(), 1_000_000)).hasValue(EarningsRig.millis(26 * 24));
    }

    @Test
    void workBelowTheMinimumPayoutIsOverdueOnceAShortPaymentHasArrived() {
        start("daily");
        rig.mine(1, "alice", 100);
        rig.receive(30, 40, false);

        assertThat(rig.unassigned()).isEqualTo(40);
        assertThat(rig.ledger.accounting.earnings().overdueMillis(rig.account(), 1_000))
                .hasValue(EarningsRig.millis(4 * 24));
    }

    @Test
    void aReleasedJournalKeepsAPaymentWithTheOldestDay() {
        start(16, "daily");

        skipADay(900);

        assertThat(payable("alice", "bob")).containsExactly(10_627L, 0L);
    }

    @Test
    void shortPaymentDoesNotShiftNextPaymentToItsDay() {
        start("daily");
        WalletReceipt tooSmall = payShortThenInFull();
        rig.matchAgain();
        assertThat(payable("alice", "bob")).containsOnly(0L);

        rig.assign(tooSmall, 0, 0);
        rig.matchAgain();

        assertThat(payable("alice", "bob")).containsExactly(8_500L, 9_800L);
        assertThat(rig.account().settledDays()).containsExactly(FIRST_DAY, FIRST_DAY + 1);
    }

    @Test
    void paymentMovedByCorrectionIsNotDistributedAndDelaysNothing() {
        start("daily");
        rig.mine(1, "alice", 10_000);
        WalletReceipt refunded = rig.receive(2, 9_700, false);
        rig.receive(26, 9_800, false);
        rig.ledger.correct(9_700, AccountTable.UNASSIGNED, "pool:fee");

        rig.ledger.append(ReceiptRecord.of(0, refunded));
        rig.matchAgain();

        assertThat(rig.payable("alice")).isEqualTo(9_800);
        assertThat(rig.unassigned()).isZero();
    }

    @Test
    void onlyThePaymentThatACorrectionMovedIsReportedAsMovedOut() {
        start("daily");
        rig.receive(2, 9_700, false);
        rig.receive(26, 9_800, false);

        rig.ledger.correct(9_700, AccountTable.UNASSIGNED, "pool:fee");

        Earnings earnings = rig.ledger.accounting.earnings();
        assertThat(earnings.receipts()).map(earnings::isMovedOut).containsExactly(true, false);
    }

    @Test
    void dustBeyondTheLimitDoesNotDisplaceARealPayment() {
        start("daily");
        rig.mine(1, "unlucky", 5_000);
        rig.mine(25, "alice", 10_000);
        rig.receive(50, 9_800, false);
        for (int i = 0; i < WaitingReceipts.MAX_RECEIPTS; i++) {
            rig.receive(50, 1, false);
        }

        rig.writeOff(0, 0);
        rig.matchAgain();

        assertThat(rig.payable("alice")).isEqualTo(9_800);
    }

    @Test
    void paymentsOfTwoUpstreamsWithOneAddressSettleDayTogether() {
        start("daily");
        rig.ledger.append(EarningsRecord.of(0, 2, EarningsRig.ADDRESS, "daily", 100));
        List<String> miners = List.of("alice", "bob");
        for (int day = 0; day < miners.size(); day++) {
            rig.ledger.append(rig.share(1, day * 24L, miners.get(day), 5_000, false));
            rig.ledger.append(rig.share(2, day * 24L + 12, miners.get(day), 5_000, false));
            rig.matchAgain();
            rig.receive(day * 24L + 25, 4_900, false);
            rig.receive(day * 24L + 26, 4_800, false);
        }
        checkThatSnapshotAndReplayAgree();
        rig.matchAgain();

        assertThat(payable("alice", "bob")).containsExactly(9_700L, 9_700L);
        assertThat(rig.unassigned()).isZero();
        assertThat(rig.account().unsettledDays()).isEmpty();
    }

    /** Mines one share in the hour before the block, six in the block's hour, and more right after it. */
    private void findABlockWithinAnHour() {
        rig.mine(0, "early", 1_000);
        nextBlock();
        rig.mine(1, "steady", 6_000);
        nextBlock();
        rig.mine(1, "hopper", 50_000);
        rig.height--;
        rig.receive(1, 7_000, true);
    }

    @Test
    void aCoinbasePaysForTheWorkUpToItsBlock() {
        start("blocks");

        findABlockWithinAnHour();

        assertThat(payable("early", "steady", "hopper")).containsExactly(1_000L, 6_000L, 0L);
    }

    @Test
    void workLongAfterBlockDoesNotCountWhileLocalNodeIsDown() {
        start("blocks");
        rig.mine(0, "alice", 1_000);
        rig.jobWithoutTemplate();
        rig.mine(5, "bob", 1_000);

        rig.receive(0, 1_000, true);

        assertThat(payable("alice", "bob")).containsExactly(1_000L, 0L);
    }

    @Test
    void oldHeightsMergeIntoHoursWithoutLosingValue() {
        start("blocks");
        for (int block = 0; block < 600; block++) {
            rig.mine(block / 60, "alice", 10);
            nextBlock();
        }

        assertThat(rig.account().periods()).hasSize(200 + 7);
        assertThat(rig.account().unsettledDays().values()).containsExactly(6_000L);
    }

    @Test
    void anOlderJournalKeepsItsDailySettlements() {
        start(OLDER_FORMAT, "daily");
        payShortThenInFull();
        checkThatSnapshotAndReplayAgree();
        rig.ledger.start();
        rig.matchAgain();

        assertThat(payable("alice", "bob")).containsExactly(9_800L, 0L);
        rig.receive(51, 9_900, false);
        assertThat(rig.payable("bob")).as("the older receipt now delays others").isZero();
    }

    /** Returns the second payment, which matches its day now that the first is assigned. */
    private WalletReceipt leaveAMatchingPaymentUnassigned() {
        start(OLDER_FORMAT, "daily");
        rig.mine(1, "alice", 10_000);
        rig.mine(25, "bob", 5_000);
        WalletReceipt tooSmall = rig.receive(26, 8_500, false);
        WalletReceipt unassigned = rig.receive(50, 4_900, false);
        rig.assign(tooSmall, 0, 0);
        rig.ledger.start();
        return unassigned;
    }

    @Test
    void upgradeDoesNotDistributeUnassignedPayments() {
        WalletReceipt unassigned = leaveAMatchingPaymentUnassigned();

        rig.matchAgain();
        assertThat(rig.unassigned()).isEqualTo(4_900);
        checkThatSnapshotAndReplayAgree();

        assertThat(rig.assign(unassigned, 1, 1)).isTrue();
        assertThat(rig.payable("bob")).isEqualTo(4_900);
    }

    @Test
    void preUpgradePaymentIsNotCombinedWithLaterOne() {
        leaveAMatchingPaymentUnassigned();
        rig.ledger.append(EarningsRecord.of(0, 1, EarningsRig.ADDRESS, "daily", 100));
        rig.ledger.append(EarningsRecord.of(0, 2, EarningsRig.ADDRESS, "daily", 100));
        rig.mine(49, "carol", 5_000);

        rig.receive(74, 4_900, false);
        rig.matchAgain();

        assertThat(rig.unassigned()).isEqualTo(2 * 4_900);
    }

    @Test
    void unassignedPaymentForSettledDaysDelaysNothingAfterUpgrade() {
        start(OLDER_FORMAT, "daily");
        rig.mine(1, "alice", 10_000);
        rig.receive(26, 9_800, false);
        rig.receive(27, 3_000, false);
        rig.mine(49, "bob", 10_000);
        rig.ledger.start();

        rig.receive(74, 9_800, false);

        assertThat(rig.payable("bob")).isEqualTo(9_800);
        assertThat(rig.unassigned()).isEqualTo(3_000);
    }

    @Test
    void writeOffMatchesPreUpgradePaymentsUnlessMovedByCorrection() {
        start(OLDER_FORMAT, "daily");
        rig.mine(12, "unlucky", 5_000);
        rig.mine(25, "alice", 10_000);
        rig.receive(50, 9_800, false);
        rig.receive(51, 9_500, false);
        rig.ledger.correct(9_500, AccountTable.UNASSIGNED, "pool:fee");
        rig.ledger.start();

        rig.writeOff(0, 0);
        rig.matchAgain();

        assertThat(rig.payable("alice")).isEqualTo(9_800);
    }

    @Test
    void anOlderJournalKeepsItsCoinbaseSettlements() {
        start(OLDER_FORMAT, "blocks");

        findABlockWithinAnHour();

        assertThat(payable("early", "steady", "hopper")).containsExactly(7_000L, 0L, 0L);
    }

    @Test
    void aLittleWorkThatIsDatedInTheFutureIsPaidWithItsDay() {
        start("daily");
        rig.mine(1, "alice", 10_000);
        rig.mineMisdated("bob", 200);

        rig.receive(26, 10_200, false);

        assertThat(payable("alice", "bob")).containsExactly(10_000L, 200L);
        assertThat(rig.account().unsettledDays()).isEmpty();
        assertThat(rig.ledger.accounting.earnings().lastShared().orElseThrow().toMillis())
                .isEqualTo(EarningsRig.millis(2));
    }

    @Test
    void muchWorkThatIsDatedInTheFutureWaitsForThePaymentThatIncludesIt() {
        start("daily");
        rig.mine(1, "alice", 10_000);
        rig.mineMisdated("bob", 6_000);
        rig.mine(25, "carol", 4_000);

        rig.receive(26, 10_000, false);
        assertThat(payable("alice", "bob", "carol")).containsExactly(10_000L, 0L, 0L);

        rig.receive(50, 10_000, false);
        assertThat(payable("alice", "bob", "carol")).containsExactly(10_000L, 6_000L, 4_000L);
    }

    @Test
    void aWholeDayThatIsDatedInTheFutureIsPaid() {
        start("daily");
        rig.mineMisdated("alice", 10_000);

        rig.receive(26, 10_000, false);

        assertThat(rig.payable("alice")).isEqualTo(10_000);
    }

    @Test
    void aClockThatIsBehindDatesNoWorkInTheFuture() {
        start("daily");
        rig.mine(1, "alice", 10_000);
        rig.mine(25, "bob", 200);
        Hash256 txid = AccountingRig.hash(77);

        rig.ledger.append(ReceiptRecord.of(
                0, new WalletReceipt(txid, EarningsRig.ADDRESS, 10_000, txid, 8, EarningsRig.millis(26), false, 100)));

        assertThat(payable("alice", "bob")).containsExactly(10_000L, 0L);
    }

    @Test
    void aCoinbasePlacesWorkThatIsDatedInTheFutureByItsHeight() {
        start("blocks:window=1");
        rig.mineMisdated("alice", 1_000);
        nextBlock();
        rig.mine(0, "bob", 1_000);
        rig.receive(0, 2_000, true);
        assertThat(payable("alice", "bob")).containsExactly(1_000L, 1_000L);

        nextBlock();
        rig.mine(1, "carol", 1_000);
        rig.receive(1, 1_000, true);
        assertThat(payable("alice", "bob", "carol")).containsExactly(1_000L, 1_000L, 1_000L);
    }

    @Test
    void anOlderJournalLeavesWorkThatIsDatedInTheFutureUnpaid() {
        start(16, "daily");
        rig.mine(1, "alice", 10_000);
        rig.mineMisdated("bob", 200);

        rig.receive(26, 10_200, false);

        assertThat(payable("alice", "bob")).containsExactly(10_200L, 0L);
    }
}
