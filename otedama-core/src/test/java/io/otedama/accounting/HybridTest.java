package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.contract.NetworkBits;
import io.otedama.ledger.Bucket;
import io.otedama.offline.ReplayedReport;
import io.otedama.payout.HybridScheme;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PeriodReport;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Changes the settings as a start does. */
    private void change(String terms) {
        rig.changeTerms(
                terms,
                rig.accounting.schemes().forecast(PayoutTerms.parse(terms)).handover());
    }

    @ParameterizedTest
    @CsvSource({
        "'prop:fee=10%', 936000, 0",
        "'solo:fee=10%', 936000, 0",
        "'pplns:window=1,fee=10%', 396000, 0",
        "'pps:reserve=9000000,fee=10%', 0, 360000",
        "'fpps:reserve=9000000,fee=10%', 0, 396000",
        "'hybrid:window=2,reserve=9000000,fee=10%', 18000, 360000"
    })
    void replacedWindowKeepsItsPartOfTheFees(String next, long ofBlock, long perShare) {
        start(TERMS);
        assertThat(PayoutSchemeChange.warning(rig.accounting, PayoutTerms.parse(next), Network.BITCOIN))
                .isEmpty();
        change(next);
        byte[] snapshot = rig.accounting.state();
        findBlock();

        assertThat(rig.balance("alice", Bucket.IMMATURE)).isCloseTo(54_000, within(1L));
        assertThat(rig.balance("bob", Bucket.IMMATURE)).isCloseTo(ofBlock, within(1L));
        assertThat(balances(Bucket.PAYABLE, "alice", "bob")).containsExactly(540_000L, perShare);
        assertThat(rig.balance("pool:reserve", Bucket.PAYABLE))
                .as("the replaced book pays for no later share")
                .isEqualTo((perShare == 0 ? 0 : 9_000_000) - 540_000 - perShare);
        try (Accounting restored = rig.restored(snapshot)) {
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        }
    }

    @Test
    void replacedWindowEndsWithItsLastShare() {
        start(TERMS);
        change("prop");
        rig.share("bob", 700);
        findBlock();

        assertThat(balances(Bucket.IMMATURE, "alice", "bob")).containsExactly(0L, SUBSIDY + FEES);
        assertThat(rig.accounting.schemes().replacedCount()).isZero();
    }

    @Test
    void replacedWindowReceivesOnlyFeesBesideAnOlderScheme() {
        rig.changeTerms("pplns:window=1");
        rig.job(1, BITS, SUBSIDY, FEES);
        rig.share("carol", 200);
        change(TERMS);
        rig.share("alice", 400);
        change("prop");
        findBlock();

        assertThat(rig.balance("alice", Bucket.IMMATURE)).isCloseTo(40_000, within(1L));
        assertThat(rig.balance("carol", Bucket.IMMATURE)).isCloseTo(220_000, within(1L));
    }

    @Test
    void orphanedRoundOfAnOlderSchemeCountsBesideAReplacedWindow() {
        Hash256 orphan = AccountingRig.hash(2);
        rig.changeTerms("prop");
        rig.job(1, BITS, SUBSIDY, FEES);
        rig.blockShare("carol", BigInteger.valueOf(250), orphan);
        rig.block(Status.ORPHANED, orphan, "carol", SUBSIDY + FEES);
        change(TERMS);
        rig.share("alice", 350);
        change("pps:reserve=9000000");
        findBlock();

        assertThat(rig.balance("alice", Bucket.IMMATURE)).isCloseTo(35_000, within(1L));
        assertThat(rig.balance("carol", Bucket.IMMATURE)).isCloseTo(275_000, within(1L));
    }

    @Test
    void replacedWindowDividesABlockWithoutAShareByItsOwnFees() {
        start(TERMS);
        change("prop");
        rig.share("bob", 400);
        rig.job(1, BITS, SUBSIDY, 2 * FEES);
        rig.block(Status.FOUND, BLOCK, "bob", SUBSIDY + 2 * FEES);
        rig.block(Status.IN_CHAIN, BLOCK, "bob", SUBSIDY + 2 * FEES);

        assertThat(rig.balance("alice", Bucket.IMMATURE)).isCloseTo(120_000, within(1L));
    }

    /** Every miner has one share, so its balances show what that share has earned. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void anySeriesOfChangesDividesEachBlockAndPricesEachShareOnce(long seed) {
        List<String> schemes = List.of(
                "hybrid:window=1,reserve=900000000",
                "hybrid:window=2,reserve=900000000",
                "hybrid:window=3,underfull=scale,reserve=900000000",
                "pps:reserve=900000000",
                "pplns:window=1",
                "prop",
                "tides:window=1,direct=no",
                "solo:direct=no",
                "");
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, Long> earnings = new TreeMap<>();
        Set<String> ofHybrids = new TreeSet<>();
        List<byte[]> snapshots = new ArrayList<>();
        String terms = schemes.get(0);
        rig.changeTerms(terms);
        rig.job(0, BITS, SUBSIDY, FEES);
        for (int step = 1; step <= 60; step++) {
            String miner = "miner" + step;
            long work = 100L * random.nextInt(1, 5);
            earnings.put(miner, terms.contains("reserve=") ? work * SUBSIDY / 1_000 : 0);
            if (terms.startsWith("hybrid")) {
                ofHybrids.add(miner);
            }
            if (random.nextInt(3) == 0) {
                Hash256 block = AccountingRig.hash(step);
                rig.blockShare(miner, BigInteger.valueOf(work), block);
                rig.block(Status.IN_CHAIN, block, miner, SUBSIDY + FEES);
                assertThat(rig.balance("chain", Bucket.IMMATURE)).isEqualTo(-SUBSIDY - FEES);
                assertThat(ofHybrids)
                        .as("shares that have had their price, in block %d", step)
                        .allMatch(name -> rig.balance(name, Bucket.IMMATURE) <= FEES + 1);
                assertThat(rig.balance("pool:reserve", Bucket.IMMATURE)).isNotNegative();
                boolean matures = random.nextInt(4) > 0;
                if (matures) {
                    earnings.replaceAll((name, sum) -> sum + rig.balance(name, Bucket.IMMATURE));
                }
                rig.block(matures ? Status.MATURE : Status.ORPHANED, block, miner, SUBSIDY + FEES);
            } else {
                rig.share(miner, work);
            }
            rig.job(step, BITS, SUBSIDY, FEES);
            if (random.nextInt(3) == 0) {
                terms = schemes.get(random.nextInt(schemes.size()));
                PayoutTerms next = terms.isEmpty() ? null : PayoutTerms.parse(terms);
                rig.changeTerms(terms, rig.accounting.schemes().forecast(next).handover());
                snapshots.add(rig.accounting.state());
            }
        }

        earnings.forEach((miner, earned) ->
                assertThat(rig.balance(miner, Bucket.PAYABLE)).as(miner).isCloseTo(earned, within(1L)));
        for (byte[] snapshot : snapshots) {
            try (Accounting restored = rig.restored(snapshot)) {
                assertThat(restored.state()).isEqualTo(rig.accounting.state());
            }
        }
    }

    @Test
    void replacedWindowIsPaidFromTheReserveOfAHybridThatScalesItsOwn() {
        start(TERMS);
        change("hybrid:window=2,underfull=scale,reserve=9000000,fee=10%");
        findBlock();

        assertThat(rig.balance("bob", Bucket.IMMATURE)).isCloseTo(90_000, within(1L));
        assertThat(rig.balance("pool:reserve", Bucket.IMMATURE)).isCloseTo(SUBSIDY - 60_000, within(2L));
    }

    @Test
    void soloNeedsAnAddressAndPaysNoFinderDirectlyUntilTheWindowHasPassed() {
        start(TERMS);
        PayoutTerms solo = PayoutTerms.of("solo");
        assertThatThrownBy(() -> PayoutSchemeChange.allowWithoutAddress(rig.accounting, solo))
                .hasMessageContaining("Keep the pool's address");
        change("solo");
        assertThat(rig.accounting.schemes().direct()).isEqualTo(DirectPayment.BY_WEIGHT);

        passWindows();

        assertThat(rig.accounting.schemes().direct()).isEqualTo(DirectPayment.OWNER);
        PayoutSchemeChange.allowWithoutAddress(rig.accounting, solo);
    }

    @Test
    void ninthWindowIsNotReplacedUntilAnEarlierOneHasPassed() {
        start(TERMS);
        for (int window = 2; window <= ActiveSchemes.MAX_REPLACED + 1; window++) {
            change("hybrid:reserve=9000000,window=" + window);
            rig.share("alice", 1);
        }
        assertThatThrownBy(() -> PayoutSchemeChange.describe(rig.accounting, PayoutTerms.prop(), Network.BITCOIN))
                .hasMessageContaining("8 earlier schemes still have unpaid work");
        assertThat(PayoutSchemeChange.describe(
                        rig.accounting, PayoutTerms.parse("hybrid:reserve=9000000,window=9,fee=1%"), Network.BITCOIN))
                .hasValueSatisfying(effect -> assertThat(effect).contains("unpaid work still counts"));

        passWindows();

        assertThat(PayoutSchemeChange.describe(rig.accounting, PayoutTerms.prop(), Network.BITCOIN))
                .hasValueSatisfying(effect -> assertThat(effect).contains("still receives its part"));
    }

    /** Bob mines more than the first window holds. */
    private void passWindows() {
        rig.share("bob", 1_001);
        rig.job(2, BITS, SUBSIDY / 2, FEES);
    }

    @Test
    void recordOfAnEarlierReleaseStillDiscardsTheWindow() {
        start(TERMS);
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
