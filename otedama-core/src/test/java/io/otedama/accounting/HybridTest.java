package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.contract.NetworkBits;
import io.otedama.ledger.Bucket;
import io.otedama.offline.ReplayedReport;
import io.otedama.payout.HybridScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PeriodReport;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a scheme that pays the subsidy per share and the transaction fees by a window, through the ledger. */
class HybridTest {
    private static final int BITS = NetworkBits.ofWork(1_000);
    private static final long SUBSIDY = 1_000_000;
    private static final long FEES = 100_000;
    private static final String TERMS = "hybrid:window=1,reserve=9000000,fee=10%";
    private static final Hash256 BLOCK = AccountingRig.hash(1);

    private final PayoutSchemes.Registration registration = PayoutSchemes.register(List.of(new HybridScheme()));
    private final AccountingRig rig = new AccountingRig();

    @AfterEach
    void replayAndSnapshotAgreeWithTheLedger() {
        try (registration;
                Accounting replayed = rig.replayed();
                Accounting restored = rig.restored(rig.accounting.state())) {
            assertThat(replayed.state()).isEqualTo(rig.accounting.state());
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        }
    }

    /** Alice mines 60 % of a window. */
    private void start(String terms) {
        rig.changeTerms(terms);
        rig.job(1, BITS, SUBSIDY, FEES);
        rig.share("alice", 600);
    }

    /** Bob fills the window and finds a block. */
    private void findBlock() {
        rig.blockShare("bob", BigInteger.valueOf(400), BLOCK);
        rig.block(Status.IN_CHAIN, BLOCK, "bob", SUBSIDY + FEES);
    }

    private List<Long> balances(Bucket bucket, String... accounts) {
        return Stream.of(accounts).map(account -> rig.balance(account, bucket)).toList();
    }

    @Test
    void feeDonationAndOwnFeeApplyOnceToBothParts() {
        rig.fee("bob", 200);
        start(TERMS + ",donation=1%,donation-to=charity");
        findBlock();

        assertThat(balances(Bucket.PAYABLE, "alice", "bob")).containsExactly(534_000L, 388_000L);
        assertThat(balances(Bucket.IMMATURE, "alice", "bob", "pool:fee", "charity", "pool:reserve"))
                .containsExactly(53_400L, 38_800L, 6_800L, 11_000L, 990_000L);

        rig.block(Status.MATURE, BLOCK, "bob", SUBSIDY + FEES);
        assertThat(ReplayedReport.of(rig.journal, null, 0, Long.MAX_VALUE, sequence -> {})
                        .rows())
                .extracting(PeriodReport.Row::commission)
                .as("the commissions of alice, bob and the charity")
                .startsWith(66_000L, 8_800L, 0L);
    }

    @Test
    void orphanTakesBackOnlyTheWindowsPart() {
        start(TERMS);
        findBlock();
        rig.block(Status.ORPHANED, BLOCK, "bob", SUBSIDY + FEES);

        assertThat(balances(Bucket.IMMATURE, "alice", "bob", "pool:reserve")).containsOnly(0L);
        assertThat(balances(Bucket.PAYABLE, "alice", "bob")).containsExactly(540_000L, 360_000L);
    }

    @Test
    void changeOfFeeAndDepositKeepsTheWindowAndRepricesNoShare() {
        start(TERMS);
        rig.changeTerms("hybrid:window=1,reserve=20000000,fee=5%");
        rig.share("alice", 1);
        rig.blockShare("bob", BigInteger.valueOf(399), BLOCK);
        rig.block(Status.IN_CHAIN, BLOCK, "bob", SUBSIDY + FEES);

        assertThat(rig.balance("alice", Bucket.PAYABLE)).isEqualTo(540_000 + 950);
        assertThat(rig.balance("alice", Bucket.IMMATURE)).isEqualTo(601 * 95);
        assertThat(rig.balance("pool:reserve", Bucket.PAYABLE)).isEqualTo(20_000_000 - 540_000 - 400 * 950);
    }

    @Test
    void onlyAHybridCountsAlikeWithAnotherDeposit() {
        assertThat(Stream.of("hybrid", "pps", "fpps")
                        .filter(scheme -> PayoutTerms.parse(scheme + ":reserve=1")
                                .countsLike(PayoutTerms.parse(scheme + ":reserve=2"))))
                .containsExactly("hybrid");
    }

    @Test
    void pauseCreditsTheSharesAndKeepsTheWindow() {
        start(TERMS);
        rig.changeTerms("");
        assertThat(rig.balance("alice", Bucket.PAYABLE)).isEqualTo(540_000);
        assertThat(rig.accounting.schemes().hasUnpaidWork()).isTrue();
        rig.share("carol", 500);
        rig.changeTerms(TERMS);
        findBlock();

        assertThat(balances(Bucket.IMMATURE, "alice", "bob", "carol")).containsExactly(54_000L, 36_000L, 0L);
        assertThat(balances(Bucket.PAYABLE, "alice", "bob", "carol")).containsExactly(540_000L, 360_000L, 0L);
    }

    @Test
    void anotherSchemeDiscardsTheWindowAndSaysSo() {
        start(TERMS);
        assertThat(PayoutSchemeChange.describe(rig.accounting, PayoutTerms.of("prop"), Network.BITCOIN))
                .hasValueSatisfying(text -> assertThat(text).contains("window of hybrid is discarded"));
        rig.changeTerms("prop");
        findBlock();

        assertThat(balances(Bucket.PAYABLE, "alice", "bob")).containsExactly(540_000L, 0L);
        assertThat(balances(Bucket.IMMATURE, "alice", "bob")).containsExactly(0L, SUBSIDY + FEES);
    }

    @Test
    void replacedSchemeIsPaidFirstAndTheRestRepaysTheReserve() {
        start("pplns:window=1,fee=10%");
        rig.changeTerms(TERMS);
        findBlock();

        assertThat(balances(Bucket.IMMATURE, "alice", "bob", "pool:reserve")).containsExactly(594_000L, 0L, 440_000L);
        assertThat(balances(Bucket.PAYABLE, "alice", "bob")).containsExactly(0L, 360_000L);
    }

    @Test
    void forecastAndRecoveredRewardDeductTheFeeOnce() {
        start(TERMS);
        rig.share("bob", 400);
        PendingWeights pending = PendingWeights.of(rig.accounting);
        BigInteger afterFee = BigInteger.valueOf(990_000);

        assertThat(afterFee.multiply(pending.miners().get("alice"))
                        .divide(pending.total())
                        .longValueExact())
                .isCloseTo(54_000, within(1L));
        assertThat(rig.accounting.recoveredRewards().preview(SUBSIDY + FEES, SUBSIDY))
                .contains(Map.of("alice", 54_000L, "bob", 36_000L, "pool:reserve", SUBSIDY, "pool:fee", 10_000L));
    }

    @ParameterizedTest
    @CsvSource({"16, 0", "17, 54000"})
    void aBlockWhoseShareWasNotCreditedIsDividedByItsOwnFees(int format, long ofAlice) {
        AccountingRig ledger = AccountingRig.ofFormat(format);
        ledger.changeTerms(TERMS);
        ledger.job(1, BITS, SUBSIDY, 0);
        ledger.share("alice", 600);
        ledger.share("bob", 400);
        ledger.job(1, BITS, SUBSIDY, FEES);

        ledger.block(Status.FOUND, BLOCK, "bob", SUBSIDY + FEES);
        ledger.block(Status.IN_CHAIN, BLOCK, "bob", SUBSIDY + FEES);

        assertThat(ledger.balance("alice", Bucket.IMMATURE)).isEqualTo(ofAlice);
    }

    @ParameterizedTest
    @CsvSource({"1000000, 300000", "2000000, 300000", "1000000, 0"})
    void aRecoveredRewardIsDividedByItsOwnSubsidyAndFees(long subsidy, long fees) {
        start(TERMS);
        rig.share("bob", 400);
        rig.job(2, BITS, SUBSIDY, FEES);
        long before = rig.balance("alice", Bucket.PAYABLE);

        rig.append(FundsRecord.rewardRecovered(1, BLOCK, 7, subsidy + fees));
        rig.append(FundsRecord.sharedByScheme(1, BLOCK, 107, "restore").withSubsidy(subsidy));

        assertThat(rig.balance("alice", Bucket.PAYABLE) - before).isEqualTo(fees * 54 / 100);
    }
}
