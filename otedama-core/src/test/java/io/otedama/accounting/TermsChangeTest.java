package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineLedger;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.contract.NetworkBits;
import io.otedama.job.CoinbaseRoom;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unpaid shares survive a change of payout terms. */
class TermsChangeTest {
    private static final long VALUE = 1_000_000;
    private static final int NETWORK_WORK = 1_000;

    private final AccountingRig rig = new AccountingRig();
    private long blocks;

    @BeforeEach
    void setUp() {
        rig.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
    }

    /** Mines a share that is a block, and lets the block mature. */
    private void block(String finder, long work) {
        Hash256 hash = AccountingRig.hash(++blocks);
        rig.blockShare(finder, BigInteger.valueOf(work), hash);
        rig.block(Status.FOUND, hash, finder, VALUE);
        rig.block(Status.MATURE, hash, finder, VALUE);
    }

    private Map<String, Long> owed() {
        TreeMap<String, Long> owed = new TreeMap<>();
        for (String name : rig.accounting.accounts().names()) {
            if (!name.equals("chain") && rig.balance(name, Bucket.PAYABLE) != 0) {
                owed.put(name, rig.balance(name, Bucket.PAYABLE));
            }
        }
        return owed;
    }

    /** The old work is 400 parts of 500 under either scheme; the new terms divide the rest. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prop:fee=50 | prop:fee=100",
                "prop:donation=5,donation-to=charity | prop:fee=100",
                "pplns:window=0.5,fee=50 | pplns:window=0.5,fee=100",
                "pplns:window=0.5 | pplns:window=0.50,underfull=keep,fee=100",
                "pplns:window=0.5 | pplns:window=0.5,underfull=scale,fee=100",
                "tides:window=0.5 | tides:window=0.5,fee=100",
                "tides:window=0.5 | tides:window=.5,direct=no,fee=100",
                "prop | pplns:fee=100",
                "prop | tides:fee=100",
                "pplns:window=0.5 | prop:fee=100",
                "pplns:window=0.5 | pplns:window=3,fee=100",
                "pplns:window=0.5 | tides:fee=100",
                "tides:window=0.5 | prop:fee=100",
                "tides:window=0.5 | pplns:fee=100",
                "tides:window=0.5 | tides:window=1,fee=100"
            })
    void earlierWorkIsPaidAsIfTermsHadNotChanged(String before, String after) {
        // The first record of the new format follows either a legacy record or a new one.
        for (boolean older : new boolean[] {true, false}) {
            TermsChangeTest one = new TermsChangeTest();
            one.setUp();
            if (older) {
                one.rig.terms(before);
            } else {
                one.rig.changeTerms(before);
            }
            one.rig.share("A", 300);
            one.rig.share("B", 100);
            one.rig.changeTerms(after);
            one.rig.share("C", 60);
            one.block("D", 40);
            assertThat(one.owed())
                    .isEqualTo(Map.of("A", 594_000L, "B", 198_000L, "C", 118_800L, "D", 79_200L, "pool:fee", 10_000L));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:window=0.5", "tides:window=0.5"})
    void withoutSchemePoolKeepsRewardsAndUnpaidWorkWaits(String terms) {
        rig.changeTerms(terms);
        rig.share("A", 300);
        rig.changeTerms("");
        assertThat(rig.accounting.terms()).isEmpty();
        rig.share("D", 5_000);
        block("D", 700);
        assertThat(owed()).isEqualTo(Map.of("pool:fee", VALUE));
        rig.changeTerms(terms);
        rig.share("B", 100);
        rig.changeTerms("");
        rig.share("D", 900);
        rig.changeTerms(terms + (terms.contains(":") ? ",fee=100" : ":fee=100"));
        rig.share("C", 60);
        block("D", 40);
        assertThat(owed())
                .isEqualTo(
                        Map.of("A", 594_000L, "B", 198_000L, "C", 118_800L, "D", 79_200L, "pool:fee", VALUE + 10_000L));
        rig.share("C", 500); // The window skips the shares that did not count.
        block("C", 1);
        assertThat(owed()).containsEntry("A", 594_000L).containsEntry("B", 198_000L);
        assertThat(rig.replayed().state()).isEqualTo(rig.accounting.state());
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:window=0.5", "tides:window=0.5"})
    void replacedSchemeIsDroppedOnceItsSharesArePaid(String terms) {
        rig.changeTerms(terms);
        rig.share("A", 300);
        assertThat(rig.accounting.schemes().unpaidWork(PayoutTerms.of("solo"))).isEqualTo(UnpaidWork.PAID_BESIDE);
        rig.changeTerms("solo:direct=no");
        assertThat(rig.accounting.schemes().replacedCount()).isEqualTo(1);
        block("B", 200);
        assertThat(owed()).isEqualTo(Map.of("A", 600_000L, "B", 400_000L));
        rig.share("B", 500);
        block("B", 1);
        rig.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        assertThat(rig.accounting.schemes().replacedCount()).isZero();
        assertThat(owed()).isEqualTo(Map.of("A", 600_000L, "B", 1_400_000L));
    }

    /** A coinbase that paid only the old work would give the finder's new work to others. */
    @ParameterizedTest
    @ValueSource(strings = {"pplns:window=0.5", "tides:window=0.5"})
    void soloFinderWithEarlierWorkGetsWholeBlock(String terms) {
        rig.changeTerms(terms);
        rig.share("A", 300);
        rig.changeTerms("solo");
        CoinbaseClaims claims = CoinbaseClaims.byWeight(rig.accounting, VALUE, false);
        int fitting = claims.countFitting(new CoinbaseRoom(1_000), address -> new byte[22]);
        Map<String, Long> paid =
                claims.pay(fitting, VALUE).stream().collect(Collectors.toMap(Payment::address, Payment::share));
        rig.split(1, VALUE, paid);
        Hash256 hash = AccountingRig.hash(-9);
        rig.blockShare("A", BigInteger.valueOf(200), hash);
        rig.block(Status.MATURE, hash, "A", VALUE, 1);
        assertThat(rig.balance("A", Bucket.PAYABLE) + rig.balance("A", Bucket.PAID))
                .isEqualTo(VALUE);
    }

    @Test
    void orphansRoundSurvivesSchemeChangeAndPeriodWithoutScheme() {
        rig.changeTerms("prop");
        rig.share("A", 300);
        Hash256 orphan = AccountingRig.hash(-7);
        rig.blockShare("A", BigInteger.valueOf(100), orphan);
        rig.block(Status.IN_CHAIN, orphan, "A", VALUE);
        rig.block(Status.ORPHANED, orphan, "A", VALUE);
        rig.changeTerms("");
        block("D", 700);
        rig.changeTerms("tides:direct=no");
        block("B", 100);
        assertThat(owed()).isEqualTo(Map.of("pool:fee", VALUE, "A", 800_000L, "B", 200_000L));
        assertThat(rig.accounting.schemes().replacedCount()).isZero();
    }

    @Test
    void schemeWithoutUnpaidSharesEndsImmediately() {
        rig.changeTerms("prop");
        block("A", 100);
        assertThat(rig.accounting.schemes().unpaidWork(PayoutTerms.of("solo"))).isEqualTo(UnpaidWork.NONE);
        rig.changeTerms("solo");
        assertThat(rig.accounting.schemes().direct()).isEqualTo(DirectPayment.OWNER);
        rig.changeTerms("prop");
        rig.share("A", 100);
        rig.changeTerms("solo");
        assertThat(rig.accounting.schemes().direct()).isEqualTo(DirectPayment.BY_WEIGHT);
    }

    /** The price of a share leaves the fee and the donation in the reserve; a block's donation is paid immediately. */
    @Test
    void ppsDonatesAPartOfEveryBlock() {
        String terms = "pps:fee=100,donation=500,donation-to=charity,reserve=2000000";
        rig.changeTerms(terms);
        block("A", 500);
        rig.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        assertThat(owed()).isEqualTo(Map.of("A", 470_000L, "charity", 50_000L, "pool:reserve", 2_480_000L));
        AccountingRig old = new AccountingRig();
        old.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        old.terms(terms);
        old.share("A", 500);
        old.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        assertThat(old.balance("A", Bucket.PAYABLE)).as("as it was recorded").isEqualTo(495_000);
    }

    /** A has 300 parts of 500, from which the pool takes its fee. The fee on B's share stays in the reserve. */
    @Test
    void ppsBlockAlsoPaysReplacedWindow() {
        rig.changeTerms("pplns:window=0.5");
        rig.share("A", 300);
        rig.changeTerms("pps:fee=100,reserve=1000000");
        block("B", 200);
        rig.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        assertThat(owed())
                .isEqualTo(Map.of("A", 594_000L, "B", 198_000L, "pool:fee", 6_000L, "pool:reserve", 1_202_000L));
    }

    /** A has 300 parts of 500 and C has 100. The other 100 are B's, whom the reserve has paid. */
    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns:window=0.5", "tides:window=0.5,direct=no"})
    void afterSwitchingToPpsAndBackBlocksRepayTheReserve(String terms) {
        switchToPpsAndBack(rig, terms);
        byte[] snapshot = rig.accounting.state();
        block("C", 100);

        assertThat(owed()).isEqualTo(Map.of("A", 600_000L, "B", 100_000L, "C", 200_000L, "pool:reserve", 100_000L));
        assertThat(rig.restored(snapshot).state()).isEqualTo(rig.accounting.state());
    }

    @Test
    void aReleasedJournalThatSwitchedToPpsAndBackKeepsItsBalances() {
        AccountingRig released = AccountingRig.ofFormat(5);
        released.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        switchToPpsAndBack(released, "pplns:window=0.5");
        released.blockShare("C", BigInteger.valueOf(100), AccountingRig.hash(1));
        released.block(Status.MATURE, AccountingRig.hash(1), "C", VALUE);

        assertThat(released.balance("C", Bucket.PAYABLE)).isEqualTo(400_000);
    }

    private static void switchToPpsAndBack(AccountingRig pool, String terms) {
        pool.changeTerms(terms);
        pool.share("A", 300);
        pool.changeTerms("pps:reserve=1000000");
        pool.share("B", 100);
        pool.changeTerms(terms);
    }

    /** A has half of the round, C a quarter of what came after it; the rest repays the reserve for B's share. */
    @Test
    void reserveIsRepaidAlongsideTwoReplacedSchemes() {
        rig.changeTerms("prop");
        rig.share("A", 400);
        rig.changeTerms("tides:window=0.5,direct=no");
        rig.share("C", 100);
        rig.changeTerms("pps:reserve=1000000");
        block("B", 300);
        rig.job(NetworkBits.ofWork(NETWORK_WORK), VALUE);
        assertThat(owed()).isEqualTo(Map.of("A", 500_000L, "B", 300_000L, "C", 125_000L, "pool:reserve", 1_075_000L));
    }

    @Test
    void joinedAccountsAreMergedInWindowsBlocksAndBalances() {
        rig.changeTerms("pplns:window=0.5");
        rig.share("BC1A", 100);
        rig.share("bc1a", 100);
        Hash256 open = AccountingRig.hash(-8);
        rig.blockShare("BC1A", BigInteger.valueOf(300), open);
        rig.block(Status.IN_CHAIN, open, "BC1A", VALUE);
        rig.join("BC1A", "bc1a");
        assertThat(rig.balance("bc1a", Bucket.IMMATURE)).isEqualTo(VALUE);
        assertThat(rig.balance("BC1A", Bucket.IMMATURE)).isZero();
        rig.block(Status.MATURE, open, "BC1A", VALUE);
        block("BC1A", 1);
        assertThat(owed()).isEqualTo(Map.of("bc1a", 2 * VALUE));
        assertThat(rig.accounting.forecast().byAccount()).containsOnlyKeys(rig.account("bc1a"));
        assertThat(rig.replayed().state()).isEqualTo(rig.accounting.state());
        assertThat(OfflineLedger.explain(rig.journal, null, AccountingRig.hash(blocks))
                        .orElseThrow()
                        .lines())
                .filteredOn(line -> line.account().equals("bc1a"))
                .extracting(line -> line.shares())
                .as("shares of either spelling")
                .containsExactly(4L);
    }

    /** The ledger is the same live, replayed from the first record, and restored from any snapshot. */
    @Test
    @Tag(Tags.SLOW)
    void replayIsDeterministicAcrossRandomChangesOfTerms() {
        SeededRandom random = SeededRandom.forTest(getClass());
        String[] all = {
            "prop:fee=10",
            "pplns:window=0.4",
            "tides:window=0.6",
            "tides:window=1.5,direct=no",
            "pplns:window=0.4,fee=3",
            "pps:fee=90,donation=10,donation-to=charity,reserve=90000000",
            "solo",
            "",
            ""
        };
        RandomScenario scenario = new RandomScenario(rig, random);
        List<byte[]> states = new ArrayList<>();
        for (int change = 0; change < 40; change++) {
            if (change % 10 == 5) {
                rig.join("miner" + random.nextInt(15), "miner" + random.nextInt(15));
            }
            rig.changeTerms(all[random.nextInt(all.length)]);
            for (int i = random.nextInt(90); i >= 0; i--) {
                scenario.step();
            }
            states.add(rig.accounting.state());
        }
        byte[] finalState = rig.accounting.state();
        assertThat(rig.replayed().state()).isEqualTo(finalState);
        for (byte[] state : states) {
            assertThat(rig.restored(state).state()).isEqualTo(finalState);
        }
    }

    /**
     * Older versions journaled a window written as a full-width digit, and then failed on it at that start and every
     * later one.
     */
    @Test
    void replaySkipsInvalidTermsJournaledByFailedStart() {
        rig.changeTerms("pplns:window=2,fee=100");
        rig.share("a", 300);
        PayoutTerms before = rig.accounting.terms().orElseThrow();
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        rig.append(new ConfigRecord().encodeKeeping(bytes, 1, "pplns", "window=\uFF13", 0, 0, ""));
        assertThat(rig.accounting.terms()).contains(before);
        block("b", 100);
        assertThat(owed()).containsKeys("a", "b");
        assertThat(rig.replayed().state()).isEqualTo(rig.accounting.state());
    }
}
