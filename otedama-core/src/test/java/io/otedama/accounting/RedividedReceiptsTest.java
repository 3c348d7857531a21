package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.spi.BootRecord;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who bears the difference when a restored ledger divides an upstream payment that the wallet has partly paid out. */
class RedividedReceiptsTest {
    private static final int POOLS = 300;
    private static final int MINERS = 6;

    private static EarningsRig pool(AccountingRig ledger, String payout) {
        EarningsRig rig = new EarningsRig(ledger, payout, "daily");
        rig.job(EarningsRig.REWARD);
        return rig;
    }

    /** Books a lost payment to accounts without a balance. */
    private static void book(EarningsRig rig, Map<String, Long> paid) {
        Hash256 txid = AccountingRig.hash(-1);
        paid.keySet().forEach(payee -> rig.ledger.correct(1, "chain", payee));
        rig.ledger.append(OverpaymentRecord.of(1, txid, new Timing(100, 100, 1), paid));
        List<Output> outputs = paid.entrySet().stream()
                .map(payee -> new Output(rig.ledger.account(payee.getKey()), 1, payee.getValue() + 1))
                .toList();
        rig.ledger.intent(1, txid, 0, List.of(new Input(txid, 0)), outputs);
    }

    private static Map<String, Long> reductions(EarningsRig rig) {
        return rig.ledger.accounting.restoreOffsets().recentReductions(0);
    }

    /** Of 2,400 units, alice had earned 1,200, bob 1,000 and carol 200. The copy lacks bob's work, and a third of alice's. */
    private static EarningsRig divideAgain(AccountingRig ledger) {
        EarningsRig rig = pool(ledger, "prop");
        rig.mine(1, "alice", 800);
        rig.mine(1, "carol", 200);
        book(rig, Map.of("alice", 1_200L, "bob", 1_000L));
        assertThat(rig.assign(rig.receive(25, 2_400, false), 0, 0)).isTrue();
        return rig;
    }

    @Test
    void journalOfAReleaseKeepsItsBalancesAfterTheUpgrade() {
        EarningsRig released = divideAgain(AccountingRig.ofFormat(BootRecord.FORMAT_REGIONS));
        byte[] snapshot = released.ledger.accounting.state();
        assertThat(released.ledger.restored(snapshot).state()).isEqualTo(snapshot);

        released.ledger.start();

        assertThat(List.of(released.payable("alice"), released.payable("carol")))
                .containsExactly(120L, 80L);
        assertThat(released.ledger.replayed().state()).isEqualTo(released.ledger.accounting.state());
        assertThat(reductions(released)).isEmpty();
    }

    @Test
    void minerWhomAReleaseHasReducedStillCountsAsUnpaidAfterTheUpgrade() {
        EarningsRig rig = pool(AccountingRig.ofFormat(BootRecord.FORMAT_REGIONS), "prop");
        rig.mine(1, "carol", 100);
        rig.mine(25, "carol", 300);
        book(rig, Map.of("bob", 50_000L));
        rig.assign(rig.receive(25, 1_000, false), 0, 0);
        rig.ledger.start();

        rig.assign(rig.receive(49, 1_000, false), 1, 1);

        assertThat(rig.payable("carol")).isEqualTo(300);
        assertThat(reductions(rig)).isEqualTo(Map.of("carol", 700L));
    }

    @Test
    void payeeThatAReleaseHasBookedStillCountsAsPaidOnceItsExcessIsOffset() {
        EarningsRig rig = pool(AccountingRig.ofFormat(BootRecord.FORMAT_REGIONS), "prop");
        rig.mine(1, "alice", 100);
        rig.mine(25, "alice", 300);
        book(rig, Map.of("alice", 1_000L, "bob", 50_000L));
        rig.ledger.start();

        rig.assign(rig.receive(25, 1_000, false), 0, 0);
        rig.assign(rig.receive(49, 1_000, false), 1, 1);

        assertThat(reductions(rig)).isEmpty();
        assertThat(rig.payable("alice")).isZero();
        assertThat(rig.ledger.replayed().state()).isEqualTo(rig.ledger.accounting.state());
    }

    @Test
    void unpaidMinerReceivesWhatThePayeesHaveLeft() {
        EarningsRig rig = divideAgain(new AccountingRig());

        assertThat(List.of(rig.payable("alice"), rig.payable("carol"))).containsExactly(0L, 200L);
        assertThat(reductions(rig)).isEqualTo(Map.of("carol", 280L));
    }

    @Test
    void valueOfWorkInTheCopyIsOwedAfterThePoolsFee() {
        EarningsRig rig = pool(new AccountingRig(), "prop:fee=1000");
        rig.mine(1, "carol", 1_000);
        book(rig, Map.of("bob", 50_000L));

        rig.assign(rig.receive(25, 4_000, false), 0, 0);

        assertThat(rig.payable("carol")).isEqualTo(900);
    }

    /** On a test network, work at an upstream's real difficulty is worth more than any amount. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void expectedValueMayExceedEveryAmount(boolean isReleased) {
        EarningsRig rig =
                pool(isReleased ? AccountingRig.ofFormat(BootRecord.FORMAT_REGIONS) : new AccountingRig(), "prop");
        rig.mine(1, "alice", Long.MAX_VALUE);
        rig.mine(1, "carol", Long.MAX_VALUE);

        assertThat(rig.assign(rig.receive(25, 2_400, false), 0, 0)).isTrue();

        assertThat(List.of(rig.payable("alice"), rig.payable("carol"))).containsExactly(1_200L, 1_200L);
    }

    @Test
    @Tag(Tags.SLOW)
    void nothingIsPaidTwiceAndNoWorkInTheCopyGoesUnpaid() {
        SplittableRandom random = new SplittableRandom(SeededRandom.seedFor(RedividedReceiptsTest.class));
        for (int pool = 0; pool < POOLS; pool++) {
            checkRandomRestore(random);
        }
    }

    private static void checkRandomRestore(SplittableRandom random) {
        EarningsRig rig = pool(new AccountingRig(), "prop");
        List<String> miners = IntStream.range(0, MINERS).mapToObj(i -> "m" + i).toList();
        int days = random.nextInt(1, 4);
        long[] receipts = new long[days];
        Map<String, Long> kept = new TreeMap<>();
        Map<String, Long> earned = new TreeMap<>();
        for (int day = 0; day < days; day++) {
            for (String miner : miners) {
                long inCopy = random.nextLong(1, 100_000);
                long work = inCopy + (random.nextBoolean() ? random.nextLong(200_000) : 0);
                rig.mine(24L * day, miner, inCopy);
                kept.merge(miner, inCopy, Long::sum);
                earned.merge(miner, work, Long::sum);
                receipts[day] += work;
            }
        }
        Map<String, Long> paid = new TreeMap<>(earned);
        paid.keySet().removeIf(miner -> !miner.equals("m0") && random.nextBoolean());
        book(rig, paid);

        for (int day = 0; day < days; day++) {
            WalletReceipt receipt = rig.receive(24L * day + 25, receipts[day], false);
            if (rig.unassigned() > 0) {
                assertThat(rig.assign(receipt, day, day)).isTrue();
            }
        }

        long owed = miners.stream().mapToLong(rig::payable).sum();
        assertThat(owed + sum(paid)).as("owed and paid").isEqualTo(sum(earned));
        miners.stream()
                .filter(miner -> !paid.containsKey(miner))
                .forEach(miner ->
                        assertThat(rig.payable(miner)).as(miner).isGreaterThanOrEqualTo(kept.get(miner) - 2L * days));
        byte[] state = rig.ledger.accounting.state();
        assertThat(rig.ledger.restored(state).state()).isEqualTo(state);
    }

    private static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }
}
